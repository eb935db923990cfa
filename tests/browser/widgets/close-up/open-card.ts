/** Opens a step's card in Node.js, with its picture's clock and the terminal. */

import { computed } from '@preact/signals';
import { createPlayback } from '../../../../src/browser/pictures/close-ups/playback.ts';
import type { PagePart } from '../../../../src/browser/pictures/close-ups/shown-run.ts';
import { Cell } from '../../../../src/browser/widgets/cell/cell.ts';
import { buildBookRunRequest } from '../../../../src/browser/widgets/close-up/book-request.ts';
import { shareMoment } from '../../../../src/browser/widgets/close-up/share-moment.ts';
import { STEP_CARD } from '../../../../src/browser/widgets/close-up/step-card.tsx';
import { StepRuns } from '../../../../src/browser/widgets/close-up/step-runs.ts';
import { describeMoment } from '../../../../src/browser/widgets/terminal/moment-note.tsx';
import { closeUpOf } from '../../../../src/generator/stills/still-close-up.ts';
import { editCard, stepAt, type TextEdit } from '../../../explain/change/follow-edit.ts';
import { nodeStore } from '../../state/run/node-sandbox.ts';
import { stubEmptyWork } from '../../state/saved-work/fake-browser.ts';

/** Runs the edited card. To give the run a verdict, set `runs.followed`. */
export async function openCard(step: number, ...edits: readonly TextEdit[]) {
  const { store } = nodeStore();
  const closeUp = await closeUpOf(stepAt(step).name);
  stubEmptyWork();
  const cell = new Cell({ key: closeUp.program, original: editCard(step) }, store, async () => {}, {
    kind: STEP_CARD,
  });
  await cell.whenOpen();
  cell.write(editCard(step, ...edits));
  cell.runs.cancelRerun();
  await store.start({ ...buildBookRunRequest(cell.source, cell.text.value), purpose: 'button' });
  const runs = new StepRuns(closeUp, cell, { subjects: [] }, []);
  store.setClusterSource(runs);
  const scrollTo = (to: PagePart): void =>
    runs.dispatch({ type: 'scrolled', to, distance: 300, isUsedBelow: false });
  runs.dispatch({ type: 'used', part: 'card' });
  const playback = createPlayback(
    closeUp,
    computed(() => runs.state.value.scene.value),
    {
      nextFrame: () => () => {},
      prefersReducedMotion: () => true,
    },
  );
  playback.finish();
  shareMoment(store, runs, playback);
  await new Promise((resolve) => store.pictureMoment.subscribe((moment) => moment && resolve(moment)));
  const type = async (line: string): Promise<string> => {
    const { stdout, stderr } = await store.command({ kind: 'kubectl', line });
    return stdout + stderr;
  };
  return { store, runs, scrollTo, type, note: () => describeMoment(store)?.text };
}
