/**
 * Shows the selected trace event: its source line, whether a real cluster's recording confirms it, its cause
 * and effects, and its data.
 */

import { recordedCases } from '@one-pod/simulator/trace/generated/recorded-cases.ts';
import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { TraceEvent } from '#engine';
import type { EmitCall } from '../../../explain/emit-call.ts';
import { toYaml } from '../../../explain/object-text.ts';
import { sourcePath } from '../../../explain/source-path.ts';
import { IndentedText } from '../../base/code/lines.tsx';
import { curlApostrophes, describeEvent, isConfirmed } from '../../base/words/describe-event.ts';
import { enableByteButtons } from '../../pictures/byte-viewer/byte-buttons.ts';
import { ObjectDiff } from '../../pictures/output/object-diff.tsx';
import type { PlayerPlayback } from './playback.ts';
import { sourceOf } from './source-of.ts';

const MOST_EFFECTS = 12;

interface Props {
  readonly playback: PlayerPlayback;
  /** The address of the book's first page. */
  readonly root: string;
}

export function EventDetails({ playback, root }: Props): ComponentChildren {
  const section = useRef<HTMLElement>(null);
  const { events } = playback.run.value;
  const { run, side } = playback.store;
  const position = playback.position.value;
  const event = events[position - 1];
  if (!event) return null;
  const cause = events.find(({ id }) => id === event.cause);
  const effects = events.filter((each) => each.cause === event.id);
  const runFrom = side.value === 'without' && run.value?.cell?.runFrom;
  const linkTo = (other: TraceEvent): ComponentChildren => (
    <button
      key={other.id}
      type="button"
      onClick={() => {
        // Move the focus to the section, because this button is about to be replaced.
        section.current?.focus({ preventScroll: true });
        playback.goTo(events.indexOf(other) + 1);
      }}
    >
      {curlApostrophes(describeEvent(other))}
    </button>
  );
  const facts = {
    From: `${event.actor}, in step ${event.step}`,
    Source: <Source key={position} event={event} root={root} />,
    Evidence: <Evidence event={event} root={root} />,
    Bytes: hasBytes(event) && <BytesButton key={position} event={event} />,
    Cause: cause && linkTo(cause),
    Effects: effects.length > 0 && [
      effects.slice(0, MOST_EFFECTS).map(linkTo),
      effects.length > MOST_EFFECTS && `and ${effects.length - MOST_EFFECTS} more`,
    ],
  };
  return (
    <section class="player-event output" aria-label="Event" tabIndex={0} ref={section}>
      <p class="title">
        Event {event.id}: <code>{event.kind}</code>
      </p>
      {runFrom && (
        <button type="button" onClick={() => runFrom(event.id)}>
          Run your change from here
        </button>
      )}
      <dl>
        {Object.entries(facts).map(
          ([name, fact]) =>
            fact && (
              <div key={name}>
                <dt>{name}</dt>
                <dd>{fact}</dd>
              </div>
            ),
        )}
      </dl>
      <Data event={event} earlier={events.slice(0, position - 1)} />
    </section>
  );
}

interface EventProps {
  readonly event: TraceEvent;
  readonly root: string;
}

function Source({ event, root }: EventProps): ComponentChildren {
  const [call, setCall] = useState<EmitCall>();
  useEffect(() => void sourceOf(event).then(setCall), [event]);
  return (
    <>
      <a href={root + sourcePath(event.source, call?.line)}>{event.source}</a>
      {call && `, line ${call.line}, in ${call.functionName}`}
    </>
  );
}

function Evidence({ event, root }: EventProps): ComponentChildren {
  if (!isConfirmed(event)) return 'Modeled. No recording of a real cluster confirms it.';
  const [example] = recordedCases[event.kind] ?? [];
  return (
    <>
      <a href={`${root}recorded/`}>Recorded</a> on a real cluster{example && `, as in ${example}`}
    </>
  );
}

type EventWithBytes = TraceEvent<'connection.opened'> | TraceEvent<'request.sent'>;

const hasBytes = (event: TraceEvent): event is EventWithBytes =>
  event.kind === 'connection.opened' || (event.kind === 'request.sent' && event.actor === 'kubectl');

function BytesButton({ event: { kind, data } }: { readonly event: EventWithBytes }): ComponentChildren {
  const place = useRef<HTMLSpanElement>(null);
  useEffect(() => void (place.current && enableByteButtons(place.current)), []);
  const message = kind === 'connection.opened' ? 'client ClientHello' : 'client HEADERS';
  return (
    <span ref={place}>
      <button type="button" data-bytes={message} data-connection={data.connection} disabled>
        Show the bytes
      </button>
    </span>
  );
}

/** Shows an event's data as YAML, or as a diff if it updates an object that the run wrote to etcd earlier. */
function Data({ event, earlier }: { event: TraceEvent; earlier: readonly TraceEvent[] }): ComponentChildren {
  if (event.kind === 'etcd.put' && event.data.version > 1) {
    const before = earlier.findLast(({ kind, data }) => kind === 'etcd.put' && data.key === event.data.key);
    if (before?.kind === 'etcd.put')
      return <ObjectDiff before={before.data.value} after={event.data.value} />;
  }
  return (
    <pre class="yaml">
      <IndentedText text={toYaml(event.data)} />
    </pre>
  );
}
