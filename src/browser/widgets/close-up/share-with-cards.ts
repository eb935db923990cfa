/**
 * Keeps a step's card in sync with its picture: the call that's playing, the final caption, and the summary
 * of an edit's effect.
 */
import { computed, effect } from '@preact/signals';
import { nameOf } from '../../../explain/questions/run.ts';
import { answerOf } from '../../pictures/close-ups/answer.ts';
import { withMarkedNames } from '../../pictures/close-ups/caption-names.tsx';
import type { Playback } from '../../pictures/close-ups/playback.ts';
import { callAt, stopsOf } from '../../pictures/close-ups/scene.ts';
import type { Cell } from '../cell/cell.ts';
import type { StepRuns } from './step-runs.ts';

export function shareWithCards(own: Cell, runs: StepRuns, playback: Playback): void {
  const { card } = runs;
  const { closeUp, scene } = card;
  if (!own.runs.result.peek()?.run) own.playback.listCalls(scene.peek().calls ?? [], card.original);

  computed(() => own.runs.result.value?.run).subscribe(
    (run) => run && run === own.store.run.peek()?.id && runs.state.peek() === card && playback.finish(),
  );

  // A close-up can override which calls the card lists, for example to show just one of 30 busy days.
  effect(() => {
    const [run, shown] = [own.runs.result.value?.run, own.store.run.value?.id];
    if (closeUp.calls && run && run === shown && own.store.side.value === 'yours')
      own.playback.listCalls(scene.value.calls ?? []);
  });

  // Only update the summary for a finished run of the edited card, so that other runs and terminal commands
  // don't replace it.
  const edited = computed(() => {
    const { id, cell, status } = own.store.run.value ?? {};
    return cell?.original && cell.key === own.source.key && status !== 'pending' ? id : undefined;
  });
  effect(() => {
    const run = edited.value === undefined ? undefined : own.store.run.peek();
    if (!run || card.label.value || own.store.side.value === 'without') return;
    own.playback.showAnswer({ run: run.id, ...answerOf(closeUp, card.bookScene, scene.value, run) });
  });

  // When the reader scrolls away from the card, close the call panel if it covers the picture.
  runs.state.subscribe((state) => {
    if (state !== card && document.querySelector('.close-up-place > .call-place')) own.playback.closeCall();
  });

  scene.subscribe(({ subject }) => own.playback.showDrawn(subject && nameOf(subject)));
  const stops = computed(() => stopsOf(closeUp, playback.scene.value));
  const playing = computed(() => callAt(stops.value, playback.scene.value, playback.clock.time.value)?.id);
  effect(() => own.playback.playCall(runs.state.value === card ? playing.value : undefined));
  effect(() => {
    if (runs.state.value !== card) return;
    const last = stops.value.findLast(({ isMissed }) => !isMissed)?.caption;
    // Use a no-break space as a placeholder until playback ends.
    own.playback.showEnding(
      card.label.value ? undefined : playback.hasEnded.value ? withMarkedNames(last) : '\u00a0',
    );
  });
}
