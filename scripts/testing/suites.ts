/** Which tests belong to `npm test`, and which to `npm run test:slow`. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './counts.ts';

/** Lists all Vitest and Playwright files, relative to the project's root. */
export const testFiles = (): string[] =>
  globSync(['tests/**/*.{test,spec}.ts', 'packages/*/tests/**/*.test.ts'], { cwd: root })
    .map((file) => file.replaceAll('\\', '/'))
    .sort();

const textOf = (file: string): string => readFileSync(join(root, file), 'utf8');

/** Matches source code that gives a Node.js test the tag "slow", directly or through a helper. */
export const SLOW_TAG = /'slow'|\b(?:slowUnless|fewThenSlow)\b|@module-tag slow/;

/**
 * Lists the files that may have a "slow" test, by searching their text. Vitest would have to run them all.
 */
export const slowTestFiles = (): string[] =>
  testFiles().filter((file) => file.endsWith('.test.ts') && SLOW_TAG.test(textOf(file)));

export const isAllSlow = (file: string): boolean => /^\/\/ @module-tag slow/m.test(textOf(file));

/** The journeys: short browser tests of the main kinds of page. The rest of tests/e2e runs in `test:slow`. */
export const JOURNEYS = 'tests/e2e/journeys/';

/** Where `npm test` builds the pages that the journeys visit, so that `dist` stays as it is. */
export const SMALL_BOOK = '.cache/small-book';

/** The pages in `SMALL_BOOK`, besides the title page, which every build has. */
export const smallBookPages: readonly string[] = [
  '2-gate/mutating-admission/',
  '3-handoff/',
  '3-handoff/bind/',
  '3-handoff/score/',
  'embed/bind/v3/',
  'glossary/',
  'playground/',
  'search/',
  'source/scheduler/',
  'why/',
  'workshop/',
  'workshop/steps/',
  'your-work/',
];
