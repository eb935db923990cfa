/** Tests which actions on a card start a WebContainer in the background. */

import { afterEach, expect, test, vi } from 'vitest';
import { CHAPTER_CARD } from '../../../../src/browser/pages/chapter/chapter-card.ts';
import { WORKBENCH_CARD } from '../../../../src/browser/pages/workbench/connect-workbench.tsx';
import type { RuntimeChoice } from '../../../../src/browser/state/run/chosen-runtime.ts';
import { PageStore } from '../../../../src/browser/state/run/page-store.ts';
import { Runtimes } from '../../../../src/browser/state/run/runtimes.ts';
import { FROM_LINK } from '../../../../src/browser/state/saved-work/origin.ts';
import { Cell } from '../../../../src/browser/widgets/cell/cell.ts';
import { containerOf } from '../../../../src/browser/widgets/cell/node/container.ts';
import { COURSE_CARD } from '../../../../src/browser/widgets/cell/plain-card.tsx';
import { STEP_CARD } from '../../../../src/browser/widgets/close-up/step-card.tsx';
import { stubEmptyWork } from '../../state/saved-work/fake-browser.ts';

const AUTOMATIC = '../../../../src/browser/widgets/cell/node/automatic.ts';
const CHOSEN_RUNTIME = '../../../../src/browser/state/run/chosen-runtime.ts';
afterEach(() => {
  vi.doUnmock(AUTOMATIC);
  vi.doUnmock(CHOSEN_RUNTIME);
  vi.resetModules();
  vi.unstubAllGlobals();
});

const typing = {
  kind: STEP_CARD,
  choice: 'automatic' as RuntimeChoice,
  texts: ['a', 'ab'],
  isFromLink: false,
};

test.each<[Partial<typeof typing>, number]>([
  [{}, 1],
  [{ kind: CHAPTER_CARD }, 1],
  [{ choice: 'webcontainer' }, 1],
  [{ choice: 'sandbox' }, 0],
  [{ texts: [] }, 0],
  [{ texts: ['saved'] }, 0],
  [{ isFromLink: true }, 0],
  [{ isFromLink: true, choice: 'webcontainer' }, 0],
  [{ kind: WORKBENCH_CARD }, 0],
  [{ kind: COURSE_CARD }, 0],
])('opening saved work and typing, with %j, starts %i WebContainers', async (visit, starts) => {
  const { kind, choice, texts, isFromLink } = { ...typing, ...visit };
  const key = 'card.ts';
  stubEmptyWork({
    history: async () => [
      { cell: key, began: 0, at: 0, tab: '', reason: 'typed', text: 'saved', waitsForRun: false },
    ],
  });
  const prepareContainer = vi.fn(containerOf);
  vi.resetModules();
  vi.doMock(AUTOMATIC, () => ({ prepareContainer }));
  vi.doMock(CHOSEN_RUNTIME, () => ({ shouldTryWebContainer: () => true }));
  const { bootOnFirstEdit } = await import('../../../../src/browser/widgets/cell/node/card-runtime.ts');
  const store = new PageStore(new Runtimes(async () => '', choice));
  const cell = new Cell({ key, original: '' }, store, async () => {}, { kind, onEdit: bootOnFirstEdit });
  await cell.whenOpen();
  if (isFromLink) cell.draft.show('linked', FROM_LINK);
  await vi.dynamicImportSettled();
  for (const text of texts) {
    cell.applyTypedText(text);
    cell.runs.cancelRerun();
    await vi.dynamicImportSettled();
  }
  expect(prepareContainer).toHaveBeenCalledTimes(starts);
});
