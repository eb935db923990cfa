import { withChangedFiles } from '../../../runtime/card-text.ts';
import type { Origin } from '../../state/saved-work/origin.ts';
import type { Cell } from './cell.ts';

/**
 * Changes a card's text, and shows `message` with an Undo button until the reader edits a replaced file.
 * @param notice the notice's name
 */
export function replaceFiles(
  cell: Cell,
  text: string,
  { notice, message, from }: { readonly notice: string; readonly message: string; readonly from?: Origin },
): void {
  const before = cell.text.peek();
  if (text === before) return;
  cell.change(text, 'restored', from);
  const undo = (): void => cell.change(withChangedFiles(cell.text.peek(), text, before), 'undone');
  cell.notices.show(notice, { tone: 'plain', message, actions: [{ label: 'Undo', press: undo }] });
  cell.notices.closeWhen(notice, () => withChangedFiles(cell.text.value, before, text) !== cell.text.value);
}
