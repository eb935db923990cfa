/** Tests the counts in the summary of `npm test`, and that its selection of tests is deterministic. */
import { execFile } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { formatCounts, playwrightOutcome, root, vitestOutcome } from '../../scripts/testing/counts.ts';

const spec = (title: string, status: string) => ({
  file: 'offline.spec.ts',
  line: 7,
  title,
  tests: [{ status, results: [] }],
});
const reportWith = (...specs: ReturnType<typeof spec>[]) => ({
  suites: [{ title: 'offline.spec.ts', specs }],
});

test('a browser test that only passes on a retry is named, and counts as a failure', () => {
  const outcome = playwrightOutcome(true, reportWith(spec('saves', 'expected'), spec('reloads', 'flaky')));
  expect(formatCounts(outcome)).toBe('1 passed, 1 failed');
  expect(outcome.notes).toEqual([expect.stringContaining('offline.spec.ts:7 reloads')]);
});

test('the summary counts slow and soak tests as "left out", separately from skipped tests', () => {
  const assertionResults = [
    { status: 'skipped', ancestorTitles: [], title: 'with more seeds', tags: ['soak'] },
    { status: 'skipped', ancestorTitles: [], title: 'installed', tags: ['slow'] },
    { status: 'skipped', ancestorTitles: [], title: 'with the real kubectl', tags: [] },
  ];
  const engine = vitestOutcome(
    true,
    {
      numPassedTests: 0,
      numPendingTests: 3,
      numTodoTests: 0,
      testResults: [{ name: 'some.test.ts', status: 'passed', assertionResults }],
    },
    ({ tags }) => !tags?.includes('slow'),
  );
  expect(formatCounts(engine)).toBe('0 passed, 0 failed, 1 skipped, 2 left out');
});

test('neither the tests nor their selection depend on the date or on git diff', () => {
  const files = globSync(
    ['tests/**/*.ts', 'packages/*/tests/**/*.ts', 'scripts/test.ts', 'scripts/testing/*', '*.config.ts'],
    {
      cwd: root,
    },
  );
  const calendarOrDiff = /\.get(UTC)?(Date|Day|Month)\(|['"]git['"], \[['"]diff/;
  expect(files.filter((file) => calendarOrDiff.test(readFileSync(join(root, file), 'utf8')))).toEqual([]);
});

/** Returns Playwright's list of tests, with the clock set to `date`. */
async function listedOn(date: string): Promise<string> {
  const clock = `import { mock } from 'node:test'; mock.timers.enable({ apis: ['Date'], now: new Date('${date}') });`;
  const preload = `data:text/javascript,${encodeURIComponent(clock)}`;
  const list = ['node_modules/@playwright/test/cli.js', 'test', '--list', '--reporter=list'];
  const { stdout } = await promisify(execFile)(process.execPath, ['--import', preload, ...list], {
    cwd: root,
  });
  return stdout;
}

test('the same tests are listed whatever the date', { tags: ['soak'] }, async () => {
  // Run these in sequence, because both write to Playwright's cache of compiled files.
  const first = await listedOn('2027-01-04');
  const second = await listedOn('2028-06-21');
  expect(first).toMatch(/Total: \d{3,} tests/);
  expect(second).toBe(first);
});
