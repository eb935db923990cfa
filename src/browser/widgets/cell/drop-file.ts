/** A dropped file replaces one of a card's files. The editor's undo and the card's Undo button both bring that back. */
import { BadInput } from '../../../explain/manifest/bad-input.ts';
import { textOfFiles } from '../../../explain/manifest/file-text.ts';
import { fileIn, isYaml, withFile } from '../../../runtime/card-text.ts';
import type { Cell } from './cell.ts';
import { CLUSTER_FILE } from './own-cluster.ts';
import { fileNameOf } from './source.ts';

/** @param name the tab that the files were dropped on */
export async function dropFiles(cell: Cell, name: string, files: readonly File[]): Promise<void> {
  const warn = (words: string): void => cell.notices.show('drop', { tone: 'warning', words });
  if (!isYaml(name) && !(files.length === 1 && /\.m?[jt]s$/.test(files[0]?.name ?? '')))
    return warn(`${name} is a program, so only a TypeScript file can replace it.`);
  try {
    const [content] = await Promise.all([textOfFiles(files), cell.keep()]);
    // An export can hold passwords, whichever tab it lands on.
    if (
      files[0] &&
      fileIn(cell.text.peek(), CLUSTER_FILE) !== undefined &&
      /kind\W+(?:Node|List)\b/.test(content)
    )
      return await (await import('./read-cluster.ts')).readCluster(cell, CLUSTER_FILE, files[0]);
    cell.notices.show('drop', undefined);
    cell.pickedTab.value = fileNameOf(name);
    const text = cell.text.peek();
    await cell.write(
      withFile(text, fileIn(text, name) === undefined ? undefined : name, content.trimEnd()),
      'restored',
    );
    await cell.edit();
  } catch (error) {
    warn(
      error instanceof BadInput
        ? error.message
        : `Couldn’t read ${files[0]?.name}. Drop a file, not a folder.`,
    );
  }
}
