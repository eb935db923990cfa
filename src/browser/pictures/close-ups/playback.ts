/**
 * Keeps a close-up's animation clock in sync with its scene (the data that it draws). The clock starts at 0.
 * When the scene changes, it replays from the first stop (keyframe) that differs.
 */
import { batch, computed, effect, type ReadonlySignal, signal, untracked } from '@preact/signals';
import { type Clock, createClock, type Display } from '../clock/clock.ts';
import type { CloseUp, Stop } from './close-up.ts';
import { type Scene, stopsOf } from './scene.ts';

/** The pause at each stop. Together with the animation, it's long enough to read a caption. */
export const REST_SECONDS = 1.3;

export interface Playback {
  readonly clock: Clock;
  /** The scene that's loaded into the clock. */
  readonly scene: ReadonlySignal<Scene>;
  /** Whether the clock has reached the end of this scene. The reader's goal is only checked after that. */
  readonly hasEnded: ReadonlySignal<boolean>;
  /** Animates ('move') or jumps ('cut') to the stop with this name, or to the end if there's no such stop. */
  show(stop: string | undefined, how?: 'move' | 'cut'): void;
  /**
   * Moves to the end, unless the clock is already moving. This shows the result even if a run didn't change
   * the scene.
   */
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
    if (
      stops.at(-1)?.fillsIn &&
      isSame(stops.map(comparisonKey), stopsOf(closeUp, before).map(comparisonKey))
    )
      return;
    hasEnded.value = false;
    clock.load(stops, findFirstDifference(stopsOf(closeUp, before), stops) - 1);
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

const comparisonKey = (stop: Stop | undefined): unknown => [stop?.name, stop?.isMissed ?? false, stop?.shows];

/** Returns the index of the first stop that differs between two runs, or 0 if none does. */
function findFirstDifference(before: readonly Stop[], after: readonly Stop[]): number {
  const fork = after.findIndex((stop, index) => !isSame(comparisonKey(stop), comparisonKey(before[index])));
  return Math.max(
    0,
    Math.min(
      fork,
      after.findLastIndex(({ isMissed }) => !isMissed),
    ),
  );
}
