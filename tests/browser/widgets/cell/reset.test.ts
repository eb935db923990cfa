/** Tests how long a card offers Undo after a change that replaced its files. */
import { expect, test } from 'vitest';
import { PageStore } from '../../../../src/browser/state/run/page-store.ts';
import { Runtimes } from '../../../../src/browser/state/run/runtimes.ts';
import { Cell } from '../../../../src/browser/widgets/cell/cell.ts';
import { resetActionOf, undoActionOf } from '../../../../src/browser/widgets/cell/reset.ts';
import { joinFiles } from '../../../../src/runtime/card-text.ts';
import { stubEmptyWork } from '../../state/saved-work/fake-browser.ts';

const files = (first: string, pod: string): string => joinFiles({ first, others: { 'pod.yaml': pod } });
const labelsOf = (cell: Cell) => [resetActionOf(cell)?.label, undoActionOf(cell)?.label];

async function openEditedCard(staticText?: string): Promise<Cell> {
  stubEmptyWork();
  const source = { key: 'a.ts', original: files('book', 'book'), staticText };
  const cell = new Cell(source, new PageStore(new Runtimes(async () => '')), async () => {});
  await cell.whenOpen();
  cell.write(files('mine', 'book'), 'typed');
  return cell;
}

test.each([undefined, files('start', 'book')])(
  'Reset to %j can still be undone after typing',
  async (start) => {
    const cell = await openEditedCard(start);
    resetActionOf(cell)?.press();
    expect(cell.text.value).toBe(start ?? cell.source.original);
    cell.write(files('key', 'typed'), 'typed');
    expect(labelsOf(cell)).toEqual(['Reset', 'Undo reset']);
    undoActionOf(cell)?.press();
    expect([cell.text.value, ...labelsOf(cell)]).toEqual([files('mine', 'typed'), 'Reset', undefined]);
  },
);

test('another replacement can be undone until the reader edits a replaced file', async () => {
  const cell = await openEditedCard();
  cell.write(files('answer', 'book'), 'restored');
  expect(labelsOf(cell)).toEqual(['Undo', undefined]);
  cell.write(files('answer', 'a command'), 'typed');
  expect(labelsOf(cell)).toEqual(['Reset', 'Undo']);
  cell.write(files('answer!', 'a command'), 'typed');
  expect(labelsOf(cell)).toEqual(['Reset', undefined]);
});
