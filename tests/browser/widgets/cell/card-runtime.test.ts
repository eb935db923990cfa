/** Tests which actions on a card start a WebContainer in the background. */

import { afterEach, expect, test, vi } from 'vitest';
import type { RuntimeChoice } from '../../../../src/browser/state/run/chosen-runtime.ts';
import { PageStore } from '../../../../src/browser/state/run/page-store.ts';
import { Runtimes } from '../../../../src/browser/state/run/runtimes.ts';
import { FROM_LINK } from '../../../../src/browser/state/saved-work/origin.ts';
import { Cell } from '../../../../src/browser/widgets/cell/cell.ts';
import { containerOf } from '../../../../src/browser/widgets/cell/node/container.ts';
import { CHAPTERS_KEY } from '../../../../src/explain/chapters/key.ts';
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
  key: 'steps/score.ts',
  step: 14,
  choice: 'automatic' as RuntimeChoice,
  texts: ['a', 'ab'],
  isFromLink: false,
};

test.each<[Partial<typeof typing>, number]>([
  [{}, 1],
  [{ key: CHAPTERS_KEY, step: 0 }, 1],
  [{ choice: 'webcontainer' }, 1],
  [{ choice: 'sandbox' }, 0],
  [{ texts: [] }, 0],
  [{ texts: ['saved'] }, 0],
  [{ isFromLink: true }, 0],
  [{ isFromLink: true, choice: 'webcontainer' }, 0],
  [{ key: 'workbench/score.ts' }, 0],
  [{ key: 'small/scheduler.ts', step: 0 }, 0],
])('opening saved work and typing, with %j, starts %i WebContainers', async (visit, starts) => {
  const { key, step, choice, texts, isFromLink } = { ...typing, ...visit };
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
  const cell = new Cell({ key, original: '' }, store, async () => {}, { step, onEdit: bootOnFirstEdit });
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
