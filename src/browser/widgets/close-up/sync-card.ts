/** Keeps a step's card in sync with its picture: the call that's playing, and the final caption. */
import { computed, effect } from '@preact/signals';
import { nameOf } from '../../../explain/questions/run.ts';
import { withMarkedNames } from '../../pictures/close-ups/caption-names.tsx';
import type { Playback } from '../../pictures/close-ups/playback.ts';
import { callAt, stopsOf } from '../../pictures/close-ups/scene.ts';
import type { Cell } from '../cell/cell.ts';
import { drawFailedRuleOnLeave } from './draw-failed-rule.ts';
import type { StepRuns } from './step-runs.ts';

export function syncCardWithPicture(stepCell: Cell, runs: StepRuns, playback: Playback): void {
  const { card } = runs;
  const { closeUp, scene } = card;
  // Until the card has run, list the calls of the book's run, or of the cluster that a reload has restored.
  effect(() => {
    if (!stepCell.runs.result.peek()?.run)
      stepCell.playback.setCalls(
        scene.value.calls ?? [],
        card.hasRun.value ? card.program.peek() : card.original,
      );
  });

  computed(() => stepCell.runs.result.value?.run).subscribe(
    (run) => run && run === stepCell.store.run.peek()?.id && runs.state.peek() === card && playback.finish(),
  );

  // A close-up can override which calls the card lists, for example to show just one of 30 busy days.
  effect(() => {
    const [run, shown] = [stepCell.runs.result.value?.run, stepCell.store.run.value?.id];
    if (closeUp.calls && run && run === shown && stepCell.store.side.value === 'yours')
      stepCell.playback.setCalls(scene.value.calls ?? []);
  });

  drawFailedRuleOnLeave(stepCell);

  // When the reader scrolls away from the card, close the call panel if it covers the picture.
  runs.state.subscribe((state) => {
    if (state !== card && document.querySelector('.close-up-place > .call-place'))
      stepCell.playback.closeCall();
  });

  scene.subscribe(({ subject }) => stepCell.playback.setDrawnPod(subject && nameOf(subject)));
  const stops = computed(() => stopsOf(closeUp, playback.scene.value));
  const playing = computed(() => callAt(stops.value, playback.scene.value, playback.clock.time.value)?.id);
  effect(() => stepCell.playback.playCall(runs.state.value === card ? playing.value : undefined));
  effect(() => {
    if (runs.state.value !== card) return;
    const last = stops.value.findLast(({ isMissed }) => !isMissed)?.caption;
    stepCell.playback.showEnding(
      card.label.value ? undefined : playback.hasEnded.value ? withMarkedNames(last) : 'playing',
    );
  });
}
