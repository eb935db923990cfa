/**
 * Replaces a card's files with files that the reader dropped on it. The editor's undo and the card's Undo
 * button both revert this.
 */
import { BadInput } from '../../../explain/manifest/bad-input.ts';
import { readManifestFiles } from '../../../explain/manifest/file-text.ts';
import { fileIn, isYaml, withFile } from '../../../runtime/card-text.ts';
import { afterRun, FROM_OUTSIDE } from '../../state/saved-work/origin.ts';
import type { Cell } from './cell.ts';
import { isProjectFile, withDroppedCode } from './dropped-code.ts';
import { fileNameOf } from './source.ts';

export async function showDropped(cell: Cell, text: string, tab: string): Promise<void> {
  cell.notices.show('drop', undefined);
  cell.tabs.pick(fileNameOf(tab));
  // Treat the file as outside code, without network access, because the reader may not have read it.
  const origin = cell.kind.dropsWaitForRun ? FROM_OUTSIDE : afterRun(FROM_OUTSIDE);
  cell.replace('new file', text, origin);
  await cell.editors.open();
}

/**
 * Imports dropped files into a card, or shows a warning if they don't fit.
 * @param tab the tab that the files were dropped on
 */
export async function dropFiles(cell: Cell, tab: string, files: readonly File[]): Promise<void> {
  const warn = (words: string): void => cell.notices.show('drop', { tone: 'warning', message: words });
  try {
    const names = files.map(({ name }) => name).filter((name) => !isProjectFile(name));
    if (names.length > 0 && names.every((name) => /\.m?[jt]s$/.test(name))) {
      const code = await Promise.all(files.map(async (file) => [file.name, await readManifestFiles([file])]));
      await cell.whenOpen();
      const dropped = withDroppedCode(cell.source, cell.text.peek(), tab, Object.fromEntries(code));
      if (dropped) return await showDropped(cell, dropped.text, dropped.tab);
      return warn('Drop one file at a time, or give each file the name of its tab.');
    }
    if (await cell.kind.takeFiles?.(files)) return;
    const [content] = await Promise.all([readManifestFiles(files), cell.whenOpen()]);
    if (!isYaml(tab)) return warn(`${tab} is a program, so only a TypeScript file can replace it.`);
    const text = cell.text.peek();
    await showDropped(
      cell,
      withFile(text, fileIn(text, tab) === undefined ? undefined : tab, content.trimEnd()),
      tab,
    );
  } catch (error) {
    warn(
      error instanceof BadInput
        ? error.message
        : `Couldn’t read ${files[0]?.name}. Drop a file, not a folder.`,
    );
  }
}
