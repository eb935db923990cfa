/** Downloads the small control plane as the page shows it, with the reader's edits. */
import { splitFiles } from '../../../runtime/card-text.ts';
import { downloadAs } from '../../base/dom/download.ts';
import { cellsIn } from '../../widgets/cell/cell-element.tsx';
import { fileNameOf } from '../../widgets/cell/source.ts';
import { zipOf } from './zip.ts';

/** Returns what to tell the reader. */
export async function downloadControlPlane(page: Document): Promise<string> {
  const files: Record<string, string> = {};
  const edited: string[] = [];
  for (const figure of page.querySelectorAll<HTMLElement>('.small-file'))
    files[figure.dataset['name'] ?? ''] = figure.querySelector('code')?.textContent ?? '';
  for (const { cell } of cellsIn(page)) {
    await cell.keep();
    const name = fileNameOf(cell.source.key);
    const text = splitFiles(cell.text.peek()).first;
    files[name] = text;
    if (text === splitFiles(cell.source.original).first) continue;
    if (cell.origin.peek().waitsForRun) return `${name} came from a link. Read it, and press Run first.`;
    edited.push(name);
  }
  downloadAs(new Blob([zipOf(files)], { type: 'application/zip' }), 'control-plane.zip');
  return edited.length > 0 ? `It has your changes to ${new Intl.ListFormat('en').format(edited)}.` : '';
}
