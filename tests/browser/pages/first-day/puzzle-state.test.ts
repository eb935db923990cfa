/** Tests which repairs earn a puzzle's mark, and where its Reset leads. */
// @module-tag slow
import { beforeEach, expect, test, vi } from 'vitest';
import { readMarker } from '../../../../src/browser/state/saved-work/marker.ts';
import { FROM_OUTSIDE } from '../../../../src/browser/state/saved-work/origin.ts';
import { mergeHistories, type Revision } from '../../../../src/browser/state/saved-work/revision.ts';
import { noteUsedSolution } from '../../../../src/browser/state/saved-work/used-solutions.ts';
import {
  FIRST_DAY_KEY,
  puzzleKey,
  puzzleKeysBefore,
  puzzles,
} from '../../../../src/explain/first-day/puzzles.ts';
import { bookTextAfter } from '../../../../src/explain/first-day/repairs.ts';
import { readCardText } from '../../../../src/generator/programs/card-files.ts';
import { fileIn, withFile } from '../../../../src/runtime/card-text.ts';
import { BadDay } from '../../state/run/bad-day.ts';
import { builtSandbox } from '../../state/run/built-sandbox.ts';
import { openBrowser, stubEmptyWork } from '../../state/saved-work/fake-browser.ts';
import { openPuzzle } from '../../widgets/cell/task-cards.ts';

// `BadDay` waits for all imports, so forget any that an earlier file has left unfinished.
vi.hoisted(() => vi.resetModules());

const after = (count: number): string => bookTextAfter(readCardText(FIRST_DAY_KEY), count);
const withComment = (text: string): string =>
  withFile(text, 'pod.yaml', `${fileIn(text, 'pod.yaml')}\n# Mine`);
const [firstKey = ''] = puzzles.map(puzzleKey);

let stored: Revision[];
beforeEach(() => {
  stored = [];
  openBrowser();
});

/** Opens a puzzle's page. `settle` waits for the runs that have been asked for. */
async function visit(index: number) {
  const day = Object.assign(new BadDay(1, builtSandbox), { isBusy: false });
  stubEmptyWork({
    tab: `tab ${stored.length}`,
    history: async (key) => stored.filter(({ cell }) => cell === key),
    saveRevision: async (revision) => void (stored = mergeHistories(stored, [revision])),
  });
  const { cell, state } = await openPuzzle(day.store, index);
  await state.opened;
  const settle = (): Promise<void> => day.pass(7_000, () => {});
  return { cell, state, settle };
}

test('a puzzle that the book has repaired only gets its mark once the reader has reset and repaired it', async () => {
  (await visit(2)).cell.replace('repairs', after(2));
  noteUsedSolution(firstKey);
  const { cell, state, settle } = await visit(0);
  // The reader presses Run before the page's own run, and then makes a typo that brings the fault back.
  void cell.run();
  await settle();
  cell.write(after(2).replace('certificate-authority: ca.crt', 'certificate-authority: ca.cr'));
  await settle();
  expect(state.isSolved.value).toBe(false);
  cell.write(withComment(after(2)));
  await settle();
  expect([state.isSolved.value, readMarker().solved]).toEqual([true, {}]);
  cell.replace('reset', state.start.value);
  await settle();
  expect(cell.text.value).toBe(after(0));
  cell.write(after(1));
  await settle();
  expect(readMarker().solved).toHaveProperty([firstKey]);
});

test('an instructor’s answer earns its own puzzle’s mark, and not an earlier one’s', async () => {
  const second = await visit(1);
  void second.cell.run({ purpose: 'page' });
  await second.settle();
  for (const key of puzzleKeysBefore(puzzles[1]?.id)) noteUsedSolution(key);
  second.cell.replace('handout', after(2), FROM_OUTSIDE);
  void second.cell.run();
  await second.settle();
  const first = await visit(0);
  void first.cell.run({ purpose: 'page' });
  await first.settle();
  expect([first.state.isSolved.value, Object.keys(readMarker().solved)]).toEqual([
    true,
    [puzzles.map(puzzleKey)[1]],
  ]);
});

test('Reset keeps the reader’s own earlier repairs, also after a reload in the middle of the puzzle', async () => {
  const own = withComment(after(4));
  (await visit(3)).cell.write(own);
  const { cell, settle } = await visit(4);
  void cell.run({ purpose: 'page' });
  await settle();
  cell.write(withFile(own, 'webhook.ts', 'const = ;'));
  expect((await visit(4)).state.start.value).toBe(own);
});
