/** An animation's controls: a Play button, and a timeline with named stops (keyframes). */

import { computed } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useMemo, useRef } from 'preact/hooks';
import type { Clock } from './clock.ts';

/** A press that moves less than this many pixels counts as a click instead of a drag. */
const DRAG_DISTANCE = 4;
/** A drag that ends near a stop snaps to it, within this fraction of the gap between two stops. */
const SNAP_DISTANCE = 0.15;
/** With more stops than this, only the current one shows its name. */
const LABELED_STOPS_MAX = 8;

export function ClockBar({
  clock,
  isMain = true,
}: {
  readonly clock: Clock;
  readonly isMain?: boolean;
}): ComponentChildren {
  return (
    <div class="clock">
      <PlayButton clock={clock} isMain={isMain} />
      <StopBar clock={clock} />
    </div>
  );
}

/** Draws the Play, Pause or Replay button. With `isMain`, Play is styled as the primary button. */
export function PlayButton({
  clock,
  isMain,
}: {
  readonly clock: Clock;
  readonly isMain?: boolean;
}): ComponentChildren {
  const isPlaying = clock.isPlaying.value;
  const isAtEnd = !isPlaying && clock.time.value >= clock.end.value;
  const [name, icon] = isPlaying
    ? ['Pause', 'M3 2h3v10H3zM8 2h3v10H8z']
    : isAtEnd
      ? [
          'Replay',
          'M7 1.5a5.5 5.5 0 1 0 5.4 6.6h-1.9A3.7 3.7 0 1 1 9.6 4.4L8 6h5V1l-2.1 2.1A5.5 5.5 0 0 0 7 1.5z',
        ]
      : ['Play', 'M3 1.5 12.5 7 3 12.5z'];
  return (
    <button
      type="button"
      class={`clock-play${isMain && !isAtEnd && !isPlaying ? ' main-button' : ''}`}
      onClick={() => toggle(clock)}
    >
      <svg viewBox="0 0 14 14" width="14" height="14" aria-hidden="true">
        <path d={icon} fill="currentColor" />
      </svg>
      <span>{name}</span>
    </button>
  );
}

export function StopBar({
  clock,
  describe,
}: {
  readonly clock: Clock;
  /** Describes a stop for a screen reader. The default is the stop's name. */
  readonly describe?: (stop: number) => string;
}): ComponentChildren {
  const track = useRef<HTMLDivElement>(null);
  const press = useRef<{ x: number; isDrag: boolean } | undefined>(undefined);
  const stops = clock.stops.value;
  const last = Math.max(1, stops.length - 1);
  // In most frames, only these two styles change. Signals update them without rendering the component again.
  const live = useMemo(
    () => ({
      halfStop: computed(() => Math.floor(2 * clock.time.value) / 2),
      past: computed(() => `transform:scaleX(${clock.time.value / last})`),
      thumb: computed(() => `transform:translateX(${(100 * clock.time.value) / last}cqi)`),
    }),
    [clock, last],
  );
  const time = live.halfStop.value;
  const nearest = Math.round(time);
  const timeAt = ({ clientX }: PointerEvent): number => {
    const box = track.current?.getBoundingClientRect();
    return box ? ((clientX - box.left) / box.width) * last : time;
  };
  return (
    <div
      class="clock-bar"
      role="slider"
      tabIndex={0}
      aria-label="Time"
      aria-valuemin={0}
      aria-valuemax={clock.end.value}
      aria-valuenow={nearest}
      aria-valuetext={describe?.(nearest) ?? stops[nearest]?.name}
      data-crowded={stops.length > LABELED_STOPS_MAX ? '' : undefined}
      onKeyDown={(event) => onKey(clock, event)}
      onPointerDown={(event) => {
        press.current = { x: event.clientX, isDrag: false };
        event.currentTarget.setPointerCapture(event.pointerId);
      }}
      onPointerMove={(event) => {
        if (!press.current) return;
        press.current.isDrag ||= Math.abs(event.clientX - press.current.x) > DRAG_DISTANCE;
        if (press.current.isDrag) clock.seek(timeAt(event));
      }}
      onPointerUp={(event) => {
        const stop = Math.round(timeAt(event));
        if (press.current && (!press.current.isDrag || Math.abs(timeAt(event) - stop) < SNAP_DISTANCE))
          clock.goTo(stop);
      }}
      onLostPointerCapture={() => {
        press.current = undefined;
      }}
    >
      <div class="clock-track" ref={track}>
        <i class="clock-past" style={live.past} />
        {stops.map(({ name, isMissed }, index) => (
          <span
            key={index}
            style={{ left: `${(100 * index) / last}%` }}
            data-state={isMissed ? 'missed' : index <= time ? 'passed' : undefined}
            data-nearest={index === nearest ? '' : undefined}
          >
            <span>{name}</span>
          </span>
        ))}
        <i class="clock-thumb" style={live.thumb} />
      </div>
    </div>
  );
}

function toggle(clock: Clock): void {
  if (clock.isPlaying.peek()) clock.pause();
  else clock.play();
}

function onKey(clock: Clock, event: KeyboardEvent): void {
  if (event.altKey || event.ctrlKey || event.metaKey) return;
  // If an earlier key press is still animating, count from its target.
  const from = (clock.isPlaying.peek() ? undefined : clock.target.peek()) ?? clock.time.peek();
  const [next, previous] = [Math.floor(from) + 1, Math.ceil(from) - 1];
  const stopOfKey: Record<string, number> = {
    ArrowRight: next,
    ArrowUp: next,
    ArrowLeft: previous,
    ArrowDown: previous,
    Home: 0,
    End: clock.end.peek(),
  };
  const stop = stopOfKey[event.key];
  if (stop !== undefined) clock.goTo(stop);
  else if (event.key === ' ') toggle(clock);
  else return;
  event.preventDefault();
  event.stopPropagation();
}
