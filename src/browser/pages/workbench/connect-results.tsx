/** Connects a workbench's card to the views of its run: the result picture and the list of problems. */

import { computed, effect } from '@preact/signals';
import type { VNode } from 'preact';
import { nameOf } from '../../../explain/questions/run.ts';
import { lessonKey, type Workbench, workbenchOf } from '../../../explain/workbenches.ts';
import type { Output } from '../../../runtime/protocol.ts';
import { waitUntilReading } from '../../base/dom/first-interaction.ts';
import { load } from '../../base/loading/load.ts';
import { CardControls } from '../../pictures/close-ups/card-controls.ts';
import { CloseUpState } from '../../pictures/close-ups/close-up-state.ts';
import { replayEarlyPresses } from '../../pictures/close-ups/early-presses.ts';
import { loadCloseUpOf } from '../../pictures/close-ups/load-close-up.ts';
import { createPlayback } from '../../pictures/close-ups/playback.ts';
import type { Scene } from '../../pictures/close-ups/scene.ts';
import { renderOverStaticHtml } from '../../pictures/close-ups/take-over.ts';
import { firstError } from '../../state/run/run.ts';
import { connectCard } from '../../widgets/cell/card-program.ts';
import type { Cell } from '../../widgets/cell/cell.ts';
import type { CellElement } from '../../widgets/cell/cell-element.tsx';
import { withReport } from './days/with-report.ts';
import { trackLastGoodScene } from './good-scene.ts';
import { editAt, showFindings } from './live-findings.tsx';
import { keepCursorInView, renderProblems } from './problems.tsx';
import { createRunStatus, type RunStatus } from './run-status.ts';
import { connectSampleWebhook } from './sample-webhook.ts';
import { prepareProgram, runSavedProgram } from './start-program.ts';
import { workbenchFactsOf } from './workbench-facts.ts';

export async function connectResults(element: CellElement): Promise<void> {
  const { cell } = element;
  const { store, source } = cell;
  const workbench = workbenchOf(source.key) as Workbench;
  const built: { scene: Scene; outputs: Output[] } = JSON.parse(element.dataset['built'] ?? '');
  const closeUp = await load('the results', () => loadCloseUpOf(source.key));
  if (!closeUp) return;
  void waitUntilReading().then(() => cell.warmUp());
  void waitUntilReading().then(() => store.runtimes.warmParts(lessonKey(workbench)));
  const state = new CloseUpState(withReport(closeUp), built.scene, connectCard(cell));
  const playback = createPlayback(
    closeUp,
    trackLastGoodScene(
      state,
      () => firstError(cell.state.shown.value) !== undefined,
      () => cell.state.started.value?.id !== cell.state.shown.value?.id,
    ),
  );
  const { clock } = playback;
  const status = createRunStatus(cell, workbench, state, playback.scene);

  // Skip the animation for the prerendered result, for tables, and while a scheduler comparison is running.
  clock.seek(clock.end.peek());
  playback.scene.subscribe(
    (scene) => (workbenchFactsOf(scene).table || state.isFillingIn.peek()) && clock.seek(clock.end.peek()),
  );
  // Keep the last whole scene's Pod and day while a comparison fills in.
  let whole = built.scene;
  const drawn = computed(() => (whole = state.isFillingIn.value ? whole : state.scene.value));
  cell.playback.follow({
    // Don't highlight the `favorite` setting in the code, because only the lesson has a control for it.
    controls: new CardControls(closeUp.settings, ['favorite']),
    amendEdit: connectSampleWebhook(cell, closeUp.settings),
    // The card's own result omits the outputs that came after an error.
    outputs: computed(() => (cell.state.resultRun.value ?? cell.state.output.value ?? built).outputs),
    drawnPod: computed(() => drawn.value.subject && nameOf(drawn.value.subject)),
    drawnDay: computed(() => workbenchFactsOf(drawn.value).day?.number),
  });
  const picture = document.getElementById('picture') as HTMLElement;
  showFindings(picture, { cell, workbench, state, playback, status });
  showProblems(element.querySelector('.report') as HTMLElement, cell, status);
  effect(() => void (picture.ariaBusy = state.isPending.value ? 'true' : null));
  picture.dataset['ready'] = '';

  prepareProgram(cell);
  replayEarlyPresses(clock);
  await runSavedProgram(cell);
}

function showProblems(report: HTMLElement, cell: Cell, { failure }: RunStatus): void {
  const LiveReport = (): VNode | undefined =>
    renderProblems(
      cell,
      failure.value !== undefined,
      (...place) => editAt(cell, ...place),
      failure.value?.clues,
    );
  renderOverStaticHtml(<LiveReport />, report);
  keepCursorInView(cell, report);
}
