/** A dropped file replaces one of a card's files. The editor's undo and the card's Undo button both bring that back. */
import { BadInput, MANIFEST_CHARS_MAX } from '../../../explain/manifest/bad-input.ts';
import { textOfFiles } from '../../../explain/manifest/file-text.ts';
import { fileIn, isYaml, withFile } from '../../../runtime/card-text.ts';
import type { Cell } from './cell.ts';
import { withDroppedCode } from './dropped-code.ts';
import { CLUSTER_FILE, isWholeExport, NODE } from './own-cluster.ts';
import { fileNameOf } from './source.ts';

/** @param tab the tab that the files were dropped on. Nodes go to cluster.yaml from any tab. */
export async function dropFiles(cell: Cell, tab: string, files: readonly File[]): Promise<void> {
  const warn = (words: string): void => cell.notices.show('drop', { tone: 'warning', words });
  const replace = async (text: string, name: string): Promise<void> => {
    cell.notices.show('drop', undefined);
    cell.pickedTab.value = fileNameOf(name);
    await cell.write(text, 'restored');
    await cell.edit();
  };
  const takesCluster = fileIn(cell.text.peek(), CLUSTER_FILE) !== undefined;
  const readCluster = async (file: Blob): Promise<void> =>
    (await import('./read-cluster.ts')).readCluster(cell, CLUSTER_FILE, file);
  try {
    if (files.every(({ name }) => /\.m?[jt]s$/.test(name))) {
      const code = await Promise.all(files.map(async (file) => [file.name, await textOfFiles([file])]));
      await cell.keep();
      const dropped = withDroppedCode(cell.source, cell.text.peek(), tab, Object.fromEntries(code));
      if (dropped) return await replace(dropped.text, dropped.tab);
      return warn('Drop one file at a time, or give each file the name of its tab.');
    }
    // Only an export is this large, and it's read piece by piece.
    if (takesCluster && files[0] && files[0].size > MANIFEST_CHARS_MAX) return await readCluster(files[0]);
    const [content] = await Promise.all([textOfFiles(files), cell.keep()]);
    const hasNodes = takesCluster && NODE.test(content);
    // A script may have split an export's List into documents.
    if (hasNodes && (isWholeExport(content) || content.includes('resourceVersion')))
      return await readCluster(new Blob([content]));
    const name = hasNodes ? CLUSTER_FILE : tab;
    if (!isYaml(name)) return warn(`${name} is a program, so only a TypeScript file can replace it.`);
    const text = cell.text.peek();
    await replace(
      withFile(text, fileIn(text, name) === undefined ? undefined : name, content.trimEnd()),
      name,
    );
  } catch (error) {
    warn(
      error instanceof BadInput
        ? error.message
        : `Couldn’t read ${files[0]?.name}. Drop a file, not a folder.`,
    );
  }
}
