/** Keeps a close-up's clock in step with its scene. It opens at the start, and a new scene replays from where it differs from the one before. */
import { batch, computed, effect, type ReadonlySignal, signal, untracked } from '@preact/signals';
import { type Clock, createClock, type Display } from '../clock/clock.ts';
import type { CloseUp, Stop } from './close-up.ts';
import { type Scene, stopsOf } from './scene.ts';

/** Long enough to read a caption, together with the move that follows. */
export const REST_SECONDS = 1.3;

export interface Playback {
  readonly clock: Clock;
  /** The scene whose stops the clock has. */
  readonly scene: ReadonlySignal<Scene>;
  /** The clock has reached the end of this scene, so the goal can be judged. */
  readonly hasEnded: ReadonlySignal<boolean>;
  /** Moves to the stop with this name, or cuts to it. If the run has no such stop, it goes to the end. */
  show(stop: string | undefined, how?: 'move' | 'cut'): void;
  /** Moves to the end, unless it's on its way already. A run that changes nothing still gets its answer. */
  finish(): void;
}

export function createPlayback(closeUp: CloseUp, wanted: ReadonlySignal<Scene>, display?: Display): Playback {
  const scene = signal(wanted.peek());
  const clock = createClock(stopsOf(closeUp, scene.peek()), {
    restSeconds: REST_SECONDS,
    ...(display && { display }),
  });
  clock.seek(0);
  const hasEnded = signal(true);

  const load = (next: Scene): void => {
    const before = scene.peek();
    scene.value = next;
    if (isSame(before.facts, next.facts)) return;
    const stops = stopsOf(closeUp, next);
    if (stops.at(-1)?.fillsIn && isSame(stops.map(gist), stopsOf(closeUp, before).map(gist))) return;
    hasEnded.value = false;
    clock.load(stops, forkOf(stopsOf(closeUp, before), stops) - 1);
    clock.goTo(clock.end.peek());
  };
  effect(() => {
    const next = wanted.value;
    untracked(() => batch(() => load(next)));
  });
  effect(() => {
    if (!hasEnded.value && clock.time.value >= clock.end.value) hasEnded.value = true;
  });

  return {
    clock,
    scene,
    hasEnded: computed(() => hasEnded.value),
    finish() {
      if (clock.target.peek() === undefined) clock.goTo(clock.end.peek());
    },
    show(name, how = 'move') {
      const index = clock.stops.peek().findIndex((stop) => stop.name === name);
      clock[how === 'cut' ? 'seek' : 'goTo'](index >= 0 ? index : clock.end.peek());
    },
  };
}

const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

const gist = (stop: Stop | undefined): unknown => [stop?.name, stop?.isMissed ?? false, stop?.shows];

/** The first stop that differs between two runs. If the stops don't say, it's the very first. */
function forkOf(before: readonly Stop[], after: readonly Stop[]): number {
  const fork = after.findIndex((stop, index) => !isSame(gist(stop), gist(before[index])));
  return Math.max(
    0,
    Math.min(
      fork,
      after.findLastIndex(({ isMissed }) => !isMissed),
    ),
  );
}
