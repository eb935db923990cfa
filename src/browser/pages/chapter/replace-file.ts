import type { ChapterFile } from '../../../explain/chapters/chapters.ts';
import { nameInText } from '../../../explain/chapters/files.ts';
import { fileIn, withFile } from '../../../runtime/card-text.ts';
import type { Origin } from '../../state/saved-work/origin.ts';
import type { Cell } from '../../widgets/cell/cell.ts';

/**
 * Replaces one of the reader's five files, and offers Undo until they edit that file.
 * @param owner whose code it is, such as "the book’s"
 */
export async function replaceFile(
  cell: Cell,
  file: ChapterFile,
  code: string,
  owner: string,
  from?: Origin,
): Promise<void> {
  const name = nameInText(file);
  const before = fileIn(cell.text.peek(), name) ?? '';
  if (code === before) return;
  await cell.write(withFile(cell.text.peek(), name, code), 'restored', from);
  const undo = (): Promise<void> => cell.change(withFile(cell.text.peek(), name, before), 'undone');
  cell.notices.show(file, {
    tone: 'plain',
    message: `You now have ${owner} ${file}. Your other files haven’t changed.`,
    actions: [{ label: 'Undo', press: undo }],
  });
  cell.notices.closeWhen(file, () => fileIn(cell.text.value, name) !== code);
}
