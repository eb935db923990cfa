/** Tests the card that the Playground adds for a program that isn't in the book. */
import { afterEach, expect, test, vi } from 'vitest';
import { PageStore } from '../../../../src/browser/state/run/page-store.ts';
import { Runtimes } from '../../../../src/browser/state/run/runtimes.ts';
import { Cell } from '../../../../src/browser/widgets/cell/cell.ts';
import { reachCard } from '../../../../src/browser/widgets/cell/reach-card.ts';
import { resetActionOf } from '../../../../src/browser/widgets/cell/reset.ts';
import type { CellSource } from '../../../../src/browser/widgets/cell/source.ts';
import { stubEmptyWork } from '../../state/saved-work/fake-browser.ts';

const cards: { cell: Cell }[] = [];

vi.mock('../../../../src/browser/widgets/permalink/redirect-to-cell.ts', () => ({
  findPageOfCell: async () => undefined,
  redirectTo: () => false,
}));
vi.mock('../../../../src/browser/widgets/cell/custom-card.tsx', () => ({
  appendCard(source: CellSource) {
    cards.push({ cell: new Cell(source, new PageStore(new Runtimes(async () => '')), async () => {}) });
    return cards.at(-1);
  },
}));
afterEach(() => void vi.unstubAllGlobals());

test('two concurrent calls of reachCard add one card, which has no Reset', async () => {
  stubEmptyWork();
  Object.assign(document, { querySelector: () => null, querySelectorAll: () => cards });
  const [first, second] = await Promise.all([reachCard('gone.ts'), reachCard('gone.ts')]);
  expect(cards).toHaveLength(1);
  expect(second).toBe(first);
  const cell = first?.cell as Cell;
  await cell.whenOpen();
  cell.write('edited');
  cell.runs.cancelRerun();
  expect([cell.text.value, resetActionOf(cell)]).toEqual(['edited', undefined]);
});
