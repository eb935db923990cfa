/**
 * Keeps a step's card in sync with its picture: the call that's playing, the final caption, and the summary
 * of an edit's effect.
 */
import { computed, effect, signal } from '@preact/signals';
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

  // The wording of all failures is large, so it loads with the first edit.
  const wording = signal<typeof import('../../pictures/close-ups/answer.ts') | undefined>(undefined);
  stepCell.text.subscribe((text) => {
    if (text !== card.original && !wording.peek())
      import('../../pictures/close-ups/answer.ts').then((module) => (wording.value = module), console.warn);
  });

  // Only update the summary for a finished run of the edited card, so that other runs and terminal commands
  // don't replace it.
  const edited = computed(() => {
    const { id, cell, status } = stepCell.store.run.value ?? {};
    return cell?.original && cell.key === stepCell.source.key && status !== 'pending' ? id : undefined;
  });
  effect(() => {
    const run = edited.value === undefined ? undefined : stepCell.store.run.peek();
    if (!run || card.label.value || stepCell.store.side.value === 'without') return;
    const picture = wording.value?.describeEditResult(
      closeUp,
      card.bookScene,
      scene.value,
      run,
      run.cell?.code,
    );
    stepCell.runs.addFacts(run.id, { picture });
  });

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
    // Use a no-break space as a placeholder until playback ends.
    stepCell.playback.showEnding(
      card.label.value ? undefined : playback.hasEnded.value ? withMarkedNames(last) : '\u00a0',
    );
  });
}
