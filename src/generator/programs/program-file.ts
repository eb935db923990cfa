/** Reads a file by its path in a program. For the compact control plane, that isn't its path on disk. */
import { relative } from 'node:path';
import { diskPathOf, toProgramFile } from '../../explain/course-folder.ts';
import { readText } from '../content/read-text.ts';

const locate = (path: string): string => diskPathOf(relative('.', path).replaceAll('\\', '/'));

/** Returns a file's text as a reader sees it. `path` is absolute, or relative to the repository's root. */
export function readProgramFile(path: string): string {
  const file = locate(path);
  const [, text] = toProgramFile(file, readText(file));
  return text;
}
