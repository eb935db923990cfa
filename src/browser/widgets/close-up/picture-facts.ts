/** Derives what a step's card shows from its picture: the calls, the one that's playing, and the last caption. */

import { computed } from '@preact/signals';
import { nameOf } from '../../../explain/questions/run.ts';
import { withMarkedNames } from '../../pictures/close-ups/caption-names.tsx';
import type { Playback } from '../../pictures/close-ups/playback.ts';
import { callAt, stopsOf } from '../../pictures/close-ups/scene.ts';
import type { Cell } from '../cell/cell.ts';
import type { PictureFacts } from '../cell/playback.ts';
import type { StepRuns } from './step-runs.ts';

export function readPictureFacts(
  { state: { result, shown } }: Cell,
  runs: StepRuns,
  playback: Playback,
): PictureFacts {
  const { card } = runs;
  const { closeUp, scene, drawnCode } = card;
  const isShown = computed(() => runs.state.value === card);
  const stops = computed(() => stopsOf(closeUp, playback.scene.value));
  return {
    listed: computed(() => {
      const run = result.value?.run;
      // A close-up can choose the calls to list, such as those of one of 30 busy days.
      const isChosen = closeUp.calls && run === shown.value?.id && !card.showsOriginal.value;
      // Until the card has run, list the calls of the book's run, or of the cluster that a reload has restored.
      const code = result.value?.run ? result.value.code : drawnCode.value;
      return !run || isChosen ? { calls: scene.value.calls ?? [], code } : undefined;
    }),
    drawnPod: computed(() => scene.value.subject && nameOf(scene.value.subject)),
    playingCall: computed(() =>
      isShown.value ? callAt(stops.value, playback.scene.value, playback.clock.time.value)?.id : undefined,
    ),
    ending: computed(() => {
      if (!isShown.value || card.label.value) return undefined;
      const caption = stops.value.findLast(({ isMissed }) => !isMissed)?.caption;
      return playback.hasEnded.value ? withMarkedNames(caption) : 'playing';
    }),
  };
}
