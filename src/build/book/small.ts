/** The small control plane in content/cells/small. A card edits one of its files, and the driver runs them all. */
import { readdirSync } from 'node:fs';
import type { Files } from '../../runtime/card-text.ts';
import { readText } from './read-text.ts';

const FOLDER = 'content/cells/small';
export const SMALL_DRIVER = 'content/cells/small/driver/driver.ts';

/** @param path from the root of the repository */
export const isSmallPart = (path: string): boolean => path.startsWith(`${FOLDER}/`);

const filesIn = (folder: string): [name: string, text: string][] =>
  readdirSync(folder)
    .filter((name) => name.endsWith('.ts'))
    .sort()
    .map((name) => [name, readText(`${folder}/${name}`).trimEnd()]);

/** The control plane's own files by their names: what the chapter shows, and what the download holds. */
export const smallFiles = (): Files => Object.fromEntries(filesIn(FOLDER));

/** The other parts and the driver, by their paths. With `serve.ts` among them, a card would ask for Node.js. */
export function filesBeside(part: string): Files {
  const all = [FOLDER, `${FOLDER}/driver`].flatMap((folder) =>
    filesIn(folder).map(([name, text]) => [`${folder}/${name}`, text]),
  );
  return Object.fromEntries(all.filter(([path]) => path !== part && path !== `${FOLDER}/serve.ts`));
}
