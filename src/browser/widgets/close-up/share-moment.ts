/** Tells the store which moment a step's picture shows, so that the terminal can follow it. */
import { computed, effect, signal } from '@preact/signals';
import type { Playback } from '../../pictures/close-ups/playback.ts';
import { type Scene, sourceOf, stopAt } from '../../pictures/close-ups/scene.ts';
import type { PageStore } from '../../state/run/page-store.ts';
import type { PodMoment } from '../../state/run/run.ts';
import type { StepRuns } from './step-runs.ts';

export function shareMoment(store: PageStore, runs: StepRuns, playback: Playback): void {
  const { clock } = playback;
  const scene = computed(() => runs.laterPicture.value?.scene ?? playback.scene.value);
  const shown = signal<{ readonly scene: Scene; readonly moments: readonly PodMoment[] } | undefined>(
    undefined,
  );
  scene.subscribe(async (next) => {
    const moments = next.moments ?? (await loadMoments(next));
    if (next === scene.peek()) shown.value = { scene: next, moments };
  });

  // While the picture moves to a paragraph's stop (keyframe), report that stop instead of the ones in
  // between, so that a terminal command's output matches the paragraph.
  const stop = computed(
    () => (clock.isPlaying.value ? undefined : clock.target.value) ?? stopAt(clock.time.value),
  );
  effect(() => {
    // Keep the old moment while a new scene's moments load, so that the terminal's note doesn't flicker.
    if (shown.value?.scene !== scene.value) return;
    const { moments } = shown.value;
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

async function loadMoments(scene: Scene): Promise<PodMoment[]> {
  const source = sourceOf(scene);
  if (!source?.closeUp.findStopEvents) return [];
  try {
    const { readPodMoments } = await import('../../pictures/close-ups/pod-moments.ts');
    return readPodMoments(source.closeUp, scene, source.run);
  } catch (error) {
    // The reader may be offline, and their program can put anything into its trace.
    console.warn(error);
    return [];
  }
}
