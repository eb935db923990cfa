/** Tells the store which moment a step's picture shows, so that the terminal can follow it. */
import { computed, effect, signal } from '@preact/signals';
import { load } from '../../base/loading/load.ts';
import type { Playback } from '../../pictures/close-ups/playback.ts';
import { sourceOf, stopAt } from '../../pictures/close-ups/scene.ts';
import type { PageStore } from '../../state/run/page-store.ts';
import type { PodMoment } from '../../state/run/run.ts';
import type { StepRuns } from './step-runs.ts';

export function shareMoment(store: PageStore, runs: StepRuns, playback: Playback): void {
  const { clock } = playback;
  const scene = computed(() => runs.laterPicture.value?.scene ?? playback.scene.value);
  const reader = signal<typeof import('../../pictures/close-ups/pod-moments.ts') | undefined>(undefined);
  const isPending = computed(
    () => !reader.value && !scene.value.moments && !!sourceOf(scene.value)?.closeUp.findStopEvents,
  );
  isPending.subscribe(async (isNeeded) => {
    if (isNeeded)
      reader.value = await load('the terminal', () => import('../../pictures/close-ups/pod-moments.ts'));
  });
  const sceneMoments = computed((): readonly PodMoment[] => {
    const source = sourceOf(scene.value);
    if (scene.value.moments || !source?.closeUp.findStopEvents) return scene.value.moments ?? [];
    try {
      return reader.value?.readPodMoments(source.closeUp, scene.value, source.run) ?? [];
    } catch (error) {
      // A reader's program can put anything into its trace.
      console.warn(error);
      return [];
    }
  });

  // While the picture moves to a paragraph's stop (keyframe), report that stop instead of the ones in
  // between, so that a terminal command's output matches the paragraph.
  const stop = computed(
    () => (clock.isPlaying.value ? undefined : clock.target.value) ?? stopAt(clock.time.value),
  );
  effect(() => {
    // Keep the old moment while a new scene's moments load, so that the terminal's note doesn't flicker.
    if (isPending.value) return;
    const moments = sceneMoments.value;
    // Another step's picture always shows its last stop.
    const later = runs.laterPicture.value;
    const moment = (later ? undefined : moments[stop.value]) ?? moments.at(-1);
    store.pictureMoment.value = moment && {
      ...moment,
      // The card's run may end before the later step. With 'lesson', commands use the picture's run.
      section: later?.isChosen ? 'lesson' : runs.section.value,
      verdictMinutes: readVerdictMinutes(runs, store.pictureMoment.peek()?.verdictMinutes),
    };
  });
}

/** @param previous the last verdict's minutes, which stay while the next run is being checked */
function readVerdictMinutes(runs: StepRuns, previous: number | undefined): number | undefined {
  const showsCardsRun = runs.part.value === 'card' && !runs.laterPicture.value?.isChosen;
  const life = showsCardsRun ? runs.judgedLife.value : undefined;
  return life === 'checking' ? previous : life?.run.outcome.minutes;
}
