import { readdirSync } from 'node:fs';
import { join, relative } from 'node:path';

/** Lists the files in a folder and its subfolders, as sorted relative paths with forward slashes. */
export const listFiles = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => relative(folder, join(parentPath, name)).replaceAll('\\', '/'))
    .sort();
