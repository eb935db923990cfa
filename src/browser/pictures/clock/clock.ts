/** A picture's clock. Time counts stops: at 2, stop 2 has just happened, and 2.5 is halfway to stop 3. */
import { batch, computed, type ReadonlySignal, signal } from '@preact/signals';
import { clamp, mix } from './motion.ts';

export interface Stop {
  readonly name: string;
  /** How long the move from the previous stop takes. The default is one second. */
  readonly seconds?: number;
  /** The run ended before this stop. The bar shows it crossed out. */
  readonly isMissed?: boolean;
}

export interface Clock {
  readonly stops: ReadonlySignal<readonly Stop[]>;
  readonly time: ReadonlySignal<number>;
  /** The last stop that the run reached. */
  readonly end: ReadonlySignal<number>;
  /** True from Play until the end or the next command. */
  readonly isPlaying: ReadonlySignal<boolean>;
  /** The stop that the clock is moving to, or undefined while it stands still. */
  readonly target: ReadonlySignal<number | undefined>;
  /** Replaces the stops, and stands still at `time`. The default is the end. */
  load(stops: readonly Stop[], time?: number): void;
  /** Plays to the end. At the end, it starts over. */
  play(): void;
  /** Plays without being asked. Until the first move is over, the button still says Play, so an early press can't pause it. */
  autoplay(): void;
  pause(): void;
  /** Moves to a stop within two seconds. */
  goTo(stop: number): void;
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

/** A move to a time, at a constant speed. */
interface Leg {
  readonly to: number;
  readonly seconds: number;
}

/** A new clock stands at its end, because that's the frame that explains itself. */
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

  function standAt(at: number): void {
    cancelFrame?.();
    isAutoplaying = false;
    batch(() => {
      time.value = clamp(at, 0, end.peek());
      isPlaying.value = false;
      target.value = undefined;
    });
  }

  function travel(legs: readonly Leg[]): void {
    const from = time.peek();
    const last = legs.at(-1)?.to ?? from;
    let began: number | undefined;
    const draw = (now: number): void => {
      began ??= now;
      const at = timeAlong(legs, from, (now - began) / 1000);
      if (at === undefined) return standAt(last);
      cancelFrame = display.nextFrame(draw);
      time.value = at;
      if (isAutoplaying && at >= 1) isPlaying.value = true;
    };
    target.value = last;
    cancelFrame = display.nextFrame(draw);
  }

  /** One leg for each stop from now to `stop`. */
  function legsTo(stop: number): Leg[] {
    const from = time.peek();
    return stops
      .peek()
      .map(({ seconds = 1 }, to) => ({ to, seconds: seconds * Math.min(1, to - from) }))
      .filter(({ to }) => to > from && to <= stop);
  }

  function play(): void {
    standAt(time.peek() < end.peek() ? time.peek() : 0);
    const cuts = display.prefersReducedMotion();
    const rest = cuts ? Math.max(restSeconds, CUT_SECONDS) : restSeconds;
    const legs = legsTo(end.peek()).flatMap(({ to, seconds }) => [
      { to, seconds: cuts ? 0 : seconds },
      { to, seconds: rest },
    ]);
    isPlaying.value = true;
    // The first caption has no move during which it could be read.
    const pause = cuts ? CUT_SECONDS / 2 : time.peek() === 0 ? rest : 0;
    travel([{ to: time.peek(), seconds: pause }, ...legs.slice(0, -1)]);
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
        standAt(at);
      }),
    play: () => batch(play),
    autoplay: () =>
      batch(() => {
        play();
        isPlaying.value = false;
        isAutoplaying = true;
      }),
    pause: () => standAt(time.peek()),
    goTo: (stop) =>
      batch(() => {
        const to = clamp(stop, 0, end.peek());
        if (display.prefersReducedMotion()) return standAt(to);
        standAt(time.peek());
        if (to <= time.peek())
          return travel([{ to, seconds: REWIND_SECONDS * Math.min(1, time.peek() - to) }]);
        const legs = legsTo(to);
        const pace = Math.min(1, LONGEST_TRIP_SECONDS / legs.reduce((sum, leg) => sum + leg.seconds, 0));
        travel(legs.map((leg) => ({ to: leg.to, seconds: leg.seconds * pace })));
      }),
    seek: (at) => standAt(display.prefersReducedMotion() ? Math.round(at) : at),
  };
}

/** The time that the legs have reached after some seconds, or undefined once they're over. */
function timeAlong(legs: readonly Leg[], start: number, elapsed: number): number | undefined {
  let from = start;
  let left = elapsed;
  for (const { to, seconds } of legs) {
    if (left < seconds) return mix(from, to, left / seconds);
    from = to;
    left -= seconds;
  }
  return undefined;
}
