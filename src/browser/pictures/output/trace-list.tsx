/** Trace events as a list, with one sentence each. */
import { createContext, type VNode } from 'preact';
import { useContext } from 'preact/hooks';
import type { TraceEvent } from '#engine';
import { useLazyModule } from '../../base/loading/use-lazy-module.ts';
import { Folded, restClass } from './folded.tsx';

/** The most events to list. The rest are only counted. */
const EVENTS_MAX = 400;

type Describe = (event: TraceEvent) => string;

/**
 * Provides the function that describes events, at build time. Browsers load it on demand instead, because
 * it's large and rarely needed.
 */
export const EventDescriberContext = createContext<Describe | undefined>(undefined);

export function TraceList({ events }: { readonly events: readonly TraceEvent[] }): VNode {
  const describe = useEventDescriber();
  const listed = events.slice(0, EVENTS_MAX);
  return (
    <Folded count={listed.length} of="events">
      <ol class="trace">
        {listed.map((event, index) => (
          <li key={index} class={restClass(index, listed.length)}>
            <span class="at">{(event.at / 1000).toFixed(1)} ms</span> <span class="actor">{event.actor}</span>{' '}
            {describe(event)}
          </li>
        ))}
      </ol>
      {events.length > EVENTS_MAX && <p class="caption">and {events.length - EVENTS_MAX} more events</p>}
    </Folded>
  );
}

/** Returns a function that describes an event. Until its module has loaded, it returns the event's kind. */
function useEventDescriber(): Describe {
  const provided = useContext(EventDescriberContext);
  const loaded = useLazyModule(
    'the events’ descriptions',
    () => import('../../base/words/describe-event.ts'),
    !provided,
  );
  return provided ?? loaded?.describeEvent ?? (({ kind }) => kind);
}
