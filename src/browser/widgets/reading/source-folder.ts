/** Opens the files on the page of a folder of the engine's source. Each file is a `<details>` element. */
import { markLine } from './source-line.ts';

async function colorFile(file: Element): Promise<void> {
  (await import('./color-source.tsx')).colorSource(file);
}

/** Opens the file that the address names, as in `#steps.ts` or `#steps.ts:L27`, and marks the line. */
async function showLinkedFile(): Promise<void> {
  const [name = ''] = location.hash.slice(1).split(':');
  const file = document.getElementById(name);
  if (!(file instanceof HTMLDetailsElement)) return;
  file.open = true;
  file.scrollIntoView();
  await colorFile(file);
  markLine(file);
}

export function startSourceFolder(): void {
  for (const file of document.querySelectorAll('main details'))
    file.addEventListener('toggle', () => colorFile(file), { once: true });
  addEventListener('hashchange', showLinkedFile);
  void showLinkedFile();
}
