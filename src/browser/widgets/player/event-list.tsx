/** A filterable, paginated list of the run's events. It shows the page that contains the current event. */

import { findIdleWork } from '@one-pod/simulator/trace/idle.ts';
import { useComputed, useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { TraceEvent } from '#engine';
import { formatClusterTime } from '../../../runtime/format-time.ts';
import { curlApostrophes, describeEvent } from '../../base/words/describe-event.ts';
import type { PlayerPlayback } from './playback.ts';

const PAGE_EVENTS = 100;

/**
 * Returns the 1-based positions of the events whose component or kind contains every word of the filter. An
 * empty filter matches all but routine background events.
 */
export function positionsMatching(events: readonly TraceEvent[], filter: string): number[] {
  const words = filter.toLowerCase().split(/\s+/).filter(Boolean);
  const routine = words.length === 0 ? findIdleWork(events).folded : undefined;
  return events.flatMap(({ id, actor, kind }, index) =>
    !routine?.has(id) && words.every((word) => `${actor} ${kind}`.toLowerCase().includes(word))
      ? index + 1
      : [],
  );
}

export function EventList({ playback }: { readonly playback: PlayerPlayback }): ComponentChildren {
  const list = useRef<HTMLOListElement>(null);
  const filter = useSignal('');
  const { events } = playback.run.value;
  const position = playback.position.value;
  const positions = useComputed(() => positionsMatching(playback.run.value.events, filter.value)).value;
  const before = positions.findLastIndex((each) => each <= position);
  const first = Math.floor(Math.max(0, before) / PAGE_EVENTS) * PAGE_EVENTS;
  const page = positions.slice(first, first + PAGE_EVENTS);
  const [previous, next] = [
    positions[positions[before] === position ? before - 1 : before],
    positions[before + 1],
  ];
  useLayoutEffect(() => {
    const current = list.current?.querySelector<HTMLElement>('[tabindex="0"]');
    if (!list.current || !current) return;
    const { scrollTop, clientHeight } = list.current;
    if (current.offsetTop < scrollTop || current.offsetTop + current.offsetHeight > scrollTop + clientHeight)
      list.current.scrollTop = current.offsetTop - clientHeight / 2;
    if (list.current.contains(document.activeElement)) current.focus({ preventScroll: true });
  }, [position, filter.value]);
  const onKeyDown = (event: KeyboardEvent): void => {
    const targets: Record<string, number | undefined> = {
      ArrowUp: previous,
      ArrowDown: next,
      PageUp: positions[Math.max(0, before - PAGE_EVENTS)],
      PageDown: positions[before + PAGE_EVENTS] ?? positions.at(-1),
    };
    if (!(event.key in targets)) return;
    event.preventDefault();
    playback.goTo(targets[event.key] ?? 0);
  };
  const goButton = (label: string, sign: string, to = 0): ComponentChildren => (
    <button
      type="button"
      aria-label={label}
      title={label}
      aria-disabled={!to}
      onClick={() => playback.goTo(to)}
    >
      {sign}
    </button>
  );
  return (
    <div class="player-events">
      <div>
        <input
          type="search"
          aria-label="Filter by component or kind"
          placeholder="Filter, such as kubelet"
          onInput={({ currentTarget }) => (filter.value = currentTarget.value)}
        />
        {goButton('Previous event', '↑', previous)}
        {goButton('Next event', '↓', next)}
      </div>
      <ol role="list" aria-label="Events" ref={list} onKeyDown={onKeyDown}>
        {first > 0 && <li>{goButton('Earlier events', 'Earlier events', positions[first - 1])}</li>}
        {page.map((each, index) => {
          const event = events[each - 1] as TraceEvent;
          return (
            // Keying by index reuses the buttons, so that the focus stays in the list when the page changes.
            <li key={index}>
              <button
                type="button"
                tabIndex={first + index === Math.max(0, before) ? 0 : -1}
                aria-current={each === position}
                onClick={() => playback.goTo(each)}
              >
                <time>{formatClusterTime(event.at, { isPrecise: true })}</time>{' '}
                {curlApostrophes(describeEvent(event))}
              </button>
            </li>
          );
        })}
        {positions.length > first + PAGE_EVENTS && (
          <li>{goButton('Later events', 'Later events', positions[first + PAGE_EVENTS])}</li>
        )}
        {page.length === 0 && <li>{filter.value ? 'No events match.' : 'No events yet.'}</li>}
      </ol>
    </div>
  );
}
