/** Tests a card's Reset, Undo and History, and what the card says about a replacement. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { PageStore } from '../../../../src/browser/state/run/page-store.ts';
import { Runtimes } from '../../../../src/browser/state/run/runtimes.ts';
import { afterRun, FROM_LINK, FROM_OUTSIDE, OWN } from '../../../../src/browser/state/saved-work/origin.ts';
import { mergeHistories, type Revision } from '../../../../src/browser/state/saved-work/revision.ts';
import { Cell } from '../../../../src/browser/widgets/cell/cell.ts';
import { listVersions } from '../../../../src/browser/widgets/cell/history.tsx';
import {
  describeReplacement,
  resetActionOf,
  undoActionOf,
} from '../../../../src/browser/widgets/cell/reset.ts';
import type { CellSource } from '../../../../src/browser/widgets/cell/source.ts';
import { joinFiles } from '../../../../src/runtime/card-text.ts';
import { stubEmptyWork } from '../../state/saved-work/fake-browser.ts';

const files = (first: string, pod: string): string => joinFiles({ first, others: { 'pod.yaml': pod } });
const viewOf = (cell: Cell) => [
  resetActionOf(cell)?.label,
  undoActionOf(cell)?.label,
  describeReplacement(cell),
];

let stored: Revision[];

/** Opens the card in a new browser tab, which is also what a reload looks like. */
async function openCard(source: Partial<CellSource> = {}): Promise<Cell> {
  stubEmptyWork({
    tab: `tab ${stored.length}`,
    history: async () => stored,
    saveRevision: async (revision) => void (stored = mergeHistories(stored, [revision])),
  });
  const store = new PageStore(new Runtimes(async () => ''));
  const cell = new Cell({ key: 'a.ts', original: files('book', 'book'), ...source }, store, async () => {});
  await cell.whenOpen();
  return cell;
}

beforeEach(() => {
  stored = [];
  vi.useFakeTimers();
});
afterEach(() => void vi.useRealTimers());

test.each([undefined, files('start', 'book')])(
  'Reset to %j names the reader’s file, and can be undone after typing and a reload',
  async (staticText) => {
    let cell = await openCard({ staticText });
    cell.write(files('mine', 'book'));
    resetActionOf(cell)?.press();
    const start = staticText ?? cell.source.original;
    const said = 'The reset replaced your version of a.ts.';
    expect([cell.text.value, ...viewOf(cell)]).toEqual([start, undefined, 'Undo reset', said]);
    cell.write(start.replace(/book$/, 'typed'));
    cell = await openCard({ staticText });
    expect(viewOf(cell)).toEqual(['Reset', 'Undo reset', said]);
    undoActionOf(cell)?.press();
    expect([cell.text.value, ...viewOf(cell)]).toEqual([
      files('mine', 'typed'),
      'Reset',
      undefined,
      undefined,
    ]);
  },
);

test('an Undo that overwrites a later edit says so, and Redo brings that edit back', async () => {
  const cell = await openCard({ staticText: files('repaired', 'book') });
  cell.replace('repairs', files('repaired', 'book'));
  expect(viewOf(cell)).toEqual([undefined, 'Undo repairs', undefined]);
  cell.write(files('repaired!', 'book'));
  expect(viewOf(cell)).toEqual(['Reset', 'Undo repairs', undefined]);
  cell.undo();
  expect([cell.text.value, ...viewOf(cell).slice(1)]).toEqual([
    files('book', 'book'),
    'Redo',
    'The undo replaced your version of a.ts.',
  ]);
  cell.undo();
  expect([cell.text.value, undoActionOf(cell)]).toEqual([files('repaired!', 'book'), undefined]);
});

test('a later page of a shared draft only mentions a reset next to the file that it replaced', async () => {
  vi.setSystemTime(performance.timeOrigin - 60_000);
  const earlier = await openCard({ unusedFiles: [] });
  earlier.write(files('mine', 'book'));
  resetActionOf(earlier)?.press();
  const later = await openCard({ unusedFiles: [], tab: 'pod.yaml' });
  expect(viewOf(later)).toEqual([undefined, 'Undo reset', undefined]);
  later.tabs.pick(undefined);
  expect(describeReplacement(later)).toBe('The reset replaced your version of a.ts.');
});

test('an old replacement can only be undone while its files are unedited', async () => {
  const cell = await openCard();
  cell.replace('solution', files('answer', 'book'));
  vi.setSystemTime(Date.now() + 2 * 3_600_000);
  expect(viewOf(cell)).toEqual(['Reset', 'Undo solution', undefined]);
  cell.write(files('answer!', 'book'));
  expect(viewOf(cell)).toEqual(['Reset', undefined, undefined]);
});

test('Undo of several starters in a row goes back to the reader’s own code', async () => {
  const cell = await openCard();
  cell.write(files('mine', 'my pod'));
  cell.replace('starter', files('first', 'book'));
  cell.replace('starter', files('second', 'book'));
  expect(describeReplacement(cell)).toBe('The starter replaced your version of a.ts and pod.yaml.');
  cell.undo();
  expect(cell.text.value).toBe(files('mine', 'my pod'));
});

test('Undo brings back each file’s origin, and whether it waits for Run', async () => {
  let cell = await openCard();
  cell.write(files('mine', 'book'));
  cell.replace('new file', files('dropped', 'book'), afterRun(FROM_OUTSIDE));
  cell = await openCard();
  cell.undo();
  expect(cell.origin.value).toEqual(OWN);
  cell.replace('handout', files('theirs', 'book'), FROM_OUTSIDE);
  cell.replace('restore', files('mine', 'book'));
  await cell.run();
  cell = await openCard();
  cell.undo();
  expect([cell.text.value, cell.origin.value.waitsForRun]).toEqual([files('theirs', 'book'), true]);
});

test('the first edit of a link’s text makes the link a replacement', async () => {
  const cell = await openCard();
  cell.write(files('mine', 'book'));
  cell.draft.show(files('theirs', 'book'), FROM_LINK);
  expect(undoActionOf(cell)).toBeUndefined();
  cell.write(files('theirs', 'typed'));
  expect(viewOf(cell).slice(1)).toEqual(['Undo link', 'The link replaced your version of a.ts.']);
  cell.undo();
  expect(cell.text.value).toBe(files('mine', 'typed'));
});

test('a card only restores its own files, and only undoes their replacements', async () => {
  const later = await openCard();
  later.write(files('old', 'book'));
  later.draft.endRevision();
  later.write(files('new', 'book'));
  later.draft.endRevision();
  later.write(files('new', 'later'));
  const source = { unusedFiles: ['pod.yaml'] };
  const earlier = await openCard(source);
  const versions = listVersions(earlier);
  expect(versions.map(({ text, files }) => [text, files])).toEqual([
    [files('new', 'later'), []],
    [files('old', 'later'), ['a.ts']],
  ]);
  earlier.replace('restore', versions[1]?.text ?? '');
  (await openCard()).replace('solution', files('old', 'answer'));
  const again = await openCard(source);
  expect(undoActionOf(again)?.label).toBe('Undo restore');
  again.undo();
  expect(again.text.value).toBe(files('new', 'answer'));
});
