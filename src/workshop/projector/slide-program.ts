/** Puts a slide's program into its card: the book's original, or with a what-if question's settings. */

import { load } from '../../browser/base/loading/load.ts';
import { loadCloseUp } from '../../browser/pictures/close-ups/load-close-up.ts';
import { withSettings } from '../../browser/pictures/close-ups/settings.ts';
import { SUBMITTED } from '../../browser/state/saved-work/origin.ts';
import type { Cell } from '../../browser/widgets/cell/cell.ts';
import type { WhatIf } from '../../browser/widgets/close-up/step-runs.ts';
import type { SlideMessage } from './frame-messages.ts';
import { mirrorCard } from './mirror-card.ts';
import { scrollToChange } from './scroll-to-change.ts';
import { showFunction } from './show-function.ts';

/** Matches the end of a URL fragment that names a what-if's slide, as in `#projector/steps/score.ts/guess/0`. */
export const WHAT_IF_SUFFIX = /\/(guess|outcome)\/(\d+)$/;

/** Shows the slide's program instead of the instructor's draft. Edits to it never reach that draft. */
export async function showSlideProgram(cell: Cell, hash: string): Promise<void> {
  const original = cell.source.staticText ?? cell.source.original;
  const [, slideKind, whatIf] = WHAT_IF_SUFFIX.exec(hash) ?? [];
  addEventListener('message', ({ source, data }: MessageEvent<SlideMessage>) => {
    if (source === parent && data.functionName) showFunction(cell, data.functionName);
  });
  // Detach the card from the saved draft right away, because applying a what-if has to load code.
  if (whatIf) cell.draft.show(original, SUBMITTED);
  const text = whatIf ? await applyWhatIf(original, Number(whatIf)) : original;
  // While the room is still guessing, running the program would give away the answer.
  const waitsForRun = slideKind === 'guess';
  const show = (): void => cell.draft.show(text, { ...SUBMITTED, waitsForRun });
  const reset = async (): Promise<void> => {
    cell.swapText(show);
    if (waitsForRun) cell.showStatusText('Not run yet', 'done');
    else await cell.run({ purpose: 'typing' });
  };
  cell.slide.value = {
    findReset: () => (cell.text.value === text ? undefined : { label: 'Reset', press: reset }),
  };
  const isAlreadyShown = !whatIf && cell.text.peek() === text && !cell.store.hasStarted;
  if (isAlreadyShown) show();
  else void reset();
  cell.tabs.pickChanged(original, text);
  scrollToChange(cell, original);
  mirrorCard(cell);
}

async function applyWhatIf(program: string, index: number): Promise<string> {
  const picture = document.querySelector<HTMLElement>('one-pod-close-up');
  const whatIfs: readonly WhatIf[] = JSON.parse(picture?.dataset['whatIfs'] ?? '[]');
  const closeUp = await load('the picture', () =>
    loadCloseUp(picture?.querySelector('figure')?.dataset['closeUp']),
  );
  const whatIf = whatIfs.filter(({ slides }) => slides)[index];
  return withSettings(program, whatIf?.set ?? {}, closeUp?.settings ?? {});
}
