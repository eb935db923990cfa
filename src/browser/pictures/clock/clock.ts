/**
 * The clock that drives a picture's animation. Time is measured in stops, which are named keyframes: at 2,
 * stop 2 has just happened, and 2.5 is halfway to stop 3.
 */
import { batch, computed, type ReadonlySignal, signal } from '@preact/signals';
import { clamp, mix } from './motion.ts';

export interface Stop {
  readonly name: string;
  /** How long the move from the previous stop takes. The default is one second. */
  readonly seconds?: number;
  /** How long Play waits at this stop, if that's longer than at the others. */
  readonly restSeconds?: number;
  /** Whether the run ended before this stop. The timeline shows such a stop crossed out. */
  readonly isMissed?: boolean;
}

export interface Clock {
  readonly stops: ReadonlySignal<readonly Stop[]>;
  readonly time: ReadonlySignal<number>;
  /** The last stop that the run reached. */
  readonly end: ReadonlySignal<number>;
  /** True from `play` until the clock reaches the end, or another method interrupts it. */
  readonly isPlaying: ReadonlySignal<boolean>;
  /** The stop that the clock is moving to, or undefined while it stands still. */
  readonly target: ReadonlySignal<number | undefined>;
  /** Replaces the stops and pauses at `time`, which defaults to the end. */
  load(stops: readonly Stop[], time?: number): void;
  /** Plays to the end. If the clock is already there, restarts from the beginning. */
  play(): void;
  /**
   * Plays, but leaves `isPlaying` false until stop 1, so that a reader who's about to press Play doesn't hit
   * Pause.
   */
  autoplay(): void;
  pause(): void;
  /** Animates to a stop, by default in under two seconds. */
  goTo(stop: number, longestSeconds?: number): void;
  /** Jumps to a time, or with reduced motion to the nearest stop. */
  seek(time: number): void;
}

/** What the clock needs from the browser. */
export interface Display {
  /** Calls `draw` before the next frame, with the time in ms. Returns a function that cancels the call. */
  nextFrame(draw: (now: number) => void): () => void;
  prefersReducedMotion(): boolean;
}

export interface ClockOptions {
  /** How long Play waits at each stop, so that a caption can be read. */
  readonly restSeconds?: number;
  readonly display?: Display;
}

export const browserDisplay: Display = {
  nextFrame(draw) {
    const frame = requestAnimationFrame(draw);
    return () => cancelAnimationFrame(frame);
  },
  prefersReducedMotion: () => matchMedia('(prefers-reduced-motion: reduce)').matches,
};

const LONGEST_TRIP_SECONDS = 1.8;
const REWIND_SECONDS = 0.4;
/** With reduced motion, Play shows each stop for at least this long. */
const CUT_SECONDS = 2;

/** One part of an animation, which moves the clock to the time `to` at a constant speed. */
interface Segment {
  readonly to: number;
  readonly seconds: number;
}

/** Creates a clock that's paused at its end, because the last frame makes sense without the others. */
export function createClock(firstStops: readonly Stop[], options: ClockOptions = {}): Clock {
  const { restSeconds = 0, display = browserDisplay } = options;
  const stops = signal(firstStops);
  const end = computed(() =>
    Math.max(
      0,
      stops.value.findLastIndex((stop) => !stop.isMissed),
    ),
  );
  const time = signal(end.value);
  const isPlaying = signal(false);
  const target = signal<number | undefined>(undefined);
  let isAutoplaying = false;
  let cancelFrame: (() => void) | undefined;

  function pauseAt(at: number): void {
    cancelFrame?.();
    isAutoplaying = false;
    batch(() => {
      time.value = clamp(at, 0, end.peek());
      isPlaying.value = false;
      target.value = undefined;
    });
  }

  function animate(segments: readonly Segment[]): void {
    const from = time.peek();
    const last = segments.at(-1)?.to ?? from;
    let began: number | undefined;
    const draw = (now: number): void => {
      began ??= now;
      const at = timeAlong(segments, from, (now - began) / 1000);
      if (at === undefined) return pauseAt(last);
      cancelFrame = display.nextFrame(draw);
      time.value = at;
      if (isAutoplaying && at >= 1) isPlaying.value = true;
    };
    target.value = last;
    cancelFrame = display.nextFrame(draw);
  }

  /** Returns one segment for each stop between the current time and `stop`. */
  function segmentsTo(stop: number): Segment[] {
    const from = time.peek();
    return stops
      .peek()
      .map(({ seconds = 1 }, to) => ({ to, seconds: seconds * Math.min(1, to - from) }))
      .filter(({ to }) => to > from && to <= stop);
  }

  function play(): void {
    pauseAt(time.peek() < end.peek() ? time.peek() : 0);
    const reducesMotion = display.prefersReducedMotion();
    const rest = reducesMotion ? Math.max(restSeconds, CUT_SECONDS) : restSeconds;
    const segments = segmentsTo(end.peek()).flatMap(({ to, seconds }) => [
      { to, seconds: reducesMotion ? 0 : seconds },
      { to, seconds: Math.max(rest, stops.peek()[to]?.restSeconds ?? 0) },
    ]);
    isPlaying.value = true;
    // Wait before the first move, so that there's time to read the first caption.
    const pause = reducesMotion ? CUT_SECONDS / 2 : time.peek() === 0 ? rest : 0;
    animate([{ to: time.peek(), seconds: pause }, ...segments.slice(0, -1)]);
  }

  return {
    stops,
    time,
    end,
    isPlaying,
    target,
    load: (newStops, at = Number.POSITIVE_INFINITY) =>
      batch(() => {
        stops.value = newStops;
        pauseAt(at);
      }),
    play: () => batch(play),
    autoplay: () =>
      batch(() => {
        play();
        isPlaying.value = false;
        isAutoplaying = true;
      }),
    pause: () => pauseAt(time.peek()),
    goTo: (stop, longestSeconds = LONGEST_TRIP_SECONDS) =>
      batch(() => {
        const to = clamp(stop, 0, end.peek());
        if (display.prefersReducedMotion()) return pauseAt(to);
        pauseAt(time.peek());
        if (to <= time.peek())
          return animate([{ to, seconds: REWIND_SECONDS * Math.min(1, time.peek() - to) }]);
        const segments = segmentsTo(to);
        const pace = Math.min(
          1,
          longestSeconds / segments.reduce((sum, segment) => sum + segment.seconds, 0),
        );
        animate(segments.map((segment) => ({ to: segment.to, seconds: segment.seconds * pace })));
      }),
    seek: (at) => pauseAt(display.prefersReducedMotion() ? Math.round(at) : at),
  };
}

/**
 * Returns the clock's time after playing the segments for `elapsed` seconds, or undefined once they're over.
 */
function timeAlong(segments: readonly Segment[], start: number, elapsed: number): number | undefined {
  let from = start;
  let left = elapsed;
  for (const { to, seconds } of segments) {
    if (left < seconds) return mix(from, to, left / seconds);
    from = to;
    left -= seconds;
  }
  return undefined;
}
