/** Finds a source file's tests by path: the layout of `tests` mirrors `src`, `content` and `scripts`. */
import { posix } from 'node:path';

const SIMULATOR = /^packages\/simulator(?:\/(?:src|tests)(?:\/|$)|\/|$)/;

/** The Node.js tests that are named after a file or folder. */
export function testsNamedAfter(path: string, testFiles: readonly string[]): string[] {
  const stem = path.replace(/\.\w+$/, '');
  // The simulator's tests that need the book are in tests/engine.
  const mirrors = SIMULATOR.test(stem)
    ? ['packages/simulator/tests/', 'tests/engine/'].map((folder) => stem.replace(SIMULATOR, folder))
    : [stem.replace(/^(?:src(?:\/|$)|tests(?:\/|$))?/, 'tests/')];
  return testFiles.filter(
    (file) => mirrors.some((mirror) => file.startsWith(mirror)) && file.endsWith('.test.ts'),
  );
}

/** Returns the tests named after `path`, or else those of the nearest parent folder that has any. */
export function nearestTests(path: string, testFiles: readonly string[]): string[] {
  const tests = testsNamedAfter(path, testFiles);
  return tests.length > 0 || !path.includes('/') ? tests : nearestTests(posix.dirname(path), testFiles);
}
