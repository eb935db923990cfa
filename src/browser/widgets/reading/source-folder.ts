/** Opens the files on the page of a folder of the engine's source. Each is a `<details>` element, or a link. */

import { load, loadForAction } from '../../base/loading/load.ts';
import { markLine } from './source-line.ts';

const COLORS = 'the code’s colors';
const importColors = () => import('./color-source.tsx');

/** Opens the file that the address names, as in `#steps.ts` or `#steps.ts:L27`, and marks the line. */
async function showLinkedFile(): Promise<void> {
  const [name = '', line] = location.hash.slice(1).split(':');
  const file = document.getElementById(name);
  // An editable plugin is on a page of its own. A click would add a history entry, which would trap Back.
  if (file instanceof HTMLAnchorElement) location.replace(line ? `${file.href}#${line}` : file.href);
  if (!(file instanceof HTMLDetailsElement)) return;
  file.open = true;
  file.scrollIntoView();
  const colors = await loadForAction(COLORS, importColors);
  colors?.colorSource(file);
  if (colors) markLine(file);
}

export function startSourceFolder(): void {
  for (const file of document.querySelectorAll('main details'))
    file.addEventListener('toggle', async () => (await load(COLORS, importColors)).colorSource(file), {
      once: true,
    });
  addEventListener('hashchange', showLinkedFile);
  void showLinkedFile();
}
