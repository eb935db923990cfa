/** Finds a source's tests by their place: `tests` mirrors `src`, `content` and `scripts`. */
import { posix } from 'node:path';

/** The Node.js tests that are named after a file or folder. */
export function namedAfter(path: string, testFiles: readonly string[]): string[] {
  const mirror = path.replace(/^(?:src(?:\/|$)|tests(?:\/|$))?/, 'tests/').replace(/\.\w+$/, '');
  return testFiles.filter((file) => file.startsWith(mirror) && file.endsWith('.test.ts'));
}

/** Those tests, or else the tests of the nearest folder that has any. */
export function nearestTests(path: string, testFiles: readonly string[]): string[] {
  const found = namedAfter(path, testFiles);
  return found.length > 0 || !path.includes('/') ? found : nearestTests(posix.dirname(path), testFiles);
}
