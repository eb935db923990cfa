import { posix } from 'node:path';
import { relativeImports, type ScannedImport } from '../runtime/scan-code.ts';

/**
 * Reads a file and its relative imports, recursively, keyed by path. `isFollowed` selects which imports to
 * read.
 */
export function readWithImports(
  entry: string,
  read: (path: string) => string,
  isFollowed: (each: ScannedImport) => boolean = () => true,
): Record<string, string> {
  const files: Record<string, string> = {};
  const add = (path: string): void => {
    if (path in files) return;
    const text = read(path);
    files[path] = text;
    for (const each of relativeImports(text).filter(isFollowed)) add(posix.join(path, '..', each.path));
  };
  add(entry);
  return files;
}
