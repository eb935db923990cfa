/** A lint rule that restricts imports between the folders of src/browser. */
import { importsOf, isCode } from './imports.ts';
import type { Rule } from './tidy.ts';

const BROWSER = 'src/browser/';

/** The layers from the bottom up, and each layer's folders. A folder only imports from those before it. */
const layers: Readonly<Record<string, readonly string[]>> = {
  base: ['styles', 'words', 'dom', 'loading', 'code', 'from-file'],
  state: ['change', 'run', 'terminal', 'saved-work'],
  pictures: ['clock', 'shapes', 'world', 'output', 'byte-viewer', 'close-ups', 'fleet', 'first-day'],
  widgets: [
    'editor',
    'shell',
    'permalink',
    'offline',
    'release',
    'cell',
    'rules',
    'save-warning',
    'cluster',
    'close-up',
    'player',
    'terminal',
    'search',
    'reading',
  ],
  pages: [
    'chapter',
    'column',
    'first-day',
    'prologue',
    'story',
    'playground',
    'workbench',
    'links',
    'small',
    'lab',
    'service-check',
    'why',
    'offline',
    'your-work',
  ],
};

const order = Object.entries(layers).flatMap(([layer, folders]) =>
  folders.map((folder) => `${layer}/${folder}`),
);

const folderOf = (path: string): string => path.slice(BROWSER.length).split('/', 2).join('/');

export const browserImportsRunDownward: Rule = (files) =>
  files.flatMap((file) => {
    const { path } = file;
    if (!path.startsWith(BROWSER) || !isCode(path)) return [];
    const folder = folderOf(path);
    if (!order.includes(folder))
      return `${path}:1: ${folder} needs a place in the order (scripts/lint/browser-structure.ts)`;
    return importsOf(file)
      .filter(
        ({ imported }) =>
          imported.startsWith(BROWSER) && order.indexOf(folderOf(imported)) > order.indexOf(folder),
      )
      .map(
        ({ imported, line }) =>
          `${path}:${line}: imports ${folderOf(imported)}, which is above ${folder} (scripts/lint/browser-structure.ts)`,
      );
  });
