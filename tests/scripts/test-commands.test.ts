/** What `npm test`, `npm run test:slow` and `npm run soak` run, with and without arguments. */
import { spawnSync } from 'node:child_process';
import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { root } from '../../scripts/testing/counts.ts';
import { withNamedBrowserTests } from '../../scripts/testing/named-browser-tests.ts';
import { buildTestPlan, type Command } from '../../scripts/testing/plans.ts';
import { parseSelection } from '../../scripts/testing/selection.ts';
import type { Shell } from '../../scripts/testing/shell.ts';
import { SLOW_TAG, slowTestFiles } from '../../scripts/testing/suites.ts';

const files = ['tests/map/map.test.ts', 'tests/e2e/map.spec.ts', 'tests/e2e/journeys/step.spec.ts'];
const stagesOf = (command: Command, args: readonly string[], hasBrowser = true) =>
  buildTestPlan(command, parseSelection(args, files), hasBrowser).parts.flat(2);

/** Returns the shell commands that an npm script would run with these arguments. */
async function linesOf(command: Command, ...args: readonly string[]): Promise<string[]> {
  const lines: string[] = [];
  const shell: Shell = async (line) => {
    lines.push(line.filter((word) => !/^--(?:silent|reporter|outputFile)/.test(word)).join(' '));
    return { succeeded: true, output: '' };
  };
  for (const stage of stagesOf(command, args)) await stage.run(shell);
  return lines;
}

test('the slow tests are exactly those that npm test leaves out', async () => {
  expect(await linesOf('test')).toEqual(
    expect.arrayContaining(['vitest run --tagsFilter=!slow', 'playwright test --project=journeys']),
  );
  const ofEngine = slowTestFiles().filter((file) => file.startsWith('packages/simulator/tests/'));
  const others = slowTestFiles().filter((file) => !ofEngine.includes(file));
  expect(await linesOf('test:slow')).toEqual([
    'npm run build',
    'npm run check:astro',
    'npm run golden -- packages/simulator/tests/golden/recordings --check-stamp',
    `vitest run --tagsFilter=slow --maxWorkers=1 ${ofEngine.join(' ')}`,
    `vitest run --tagsFilter=slow ${others.join(' ')}`,
    'playwright test --project=chromium',
  ]);
});

test('slowTestFiles finds the test files with the slow tag, and soak.ts is the only helper that adds the tag', () => {
  expect(slowTestFiles()).toEqual(
    expect.arrayContaining([
      'tests/cli/package.test.ts',
      'tests/content/cells.test.ts',
      'tests/content/exercises.test.ts',
    ]),
  );
  expect(slowTestFiles()).not.toContain('tests/tidy.test.ts');
  const helpers = globSync(['tests/**/*.{ts,tsx}', 'packages/*/tests/**/*.ts'], { cwd: root }).filter(
    (file) => !file.endsWith('.test.ts'),
  );
  const tagging = helpers.filter((file) => {
    const lines = readFileSync(join(root, file), 'utf8').split('\n');
    return lines.some((line) => /\btags:|slowUnless|fewThenSlow/.test(line) && SLOW_TAG.test(line));
  });
  expect(tagging).toEqual([join('packages/simulator/tests/soak.ts')]);
});

test('--shard is passed to every Vitest and Playwright command', async () => {
  const [_build, _types, _golden, ...tests] = await linesOf('test:slow', '--shard', '2/3');
  expect(tests.map((line) => line.includes('--shard=2/3'))).toEqual([true, true, true]);
});

test('npm run soak runs each half of its files shuffled in one worker, and shuffles its browser tests', async () => {
  const lines = await linesOf('soak', '--shard=2/3');
  expect(lines.filter((line) => line.startsWith('vitest'))).toEqual(
    ['3/6', '4/6'].map((half) =>
      expect.stringMatching(`--shard=${half} .*--maxWorkers=1 --sequence.shuffle.files --sequence.seed=\\d`),
    ),
  );
  expect(lines.filter((line) => /^playwright.* --shuffle=\d/.test(line))).toHaveLength(2);
});

test('-t without a file searches both Vitest and Playwright tests', { tags: ['slow'] }, () => {
  const select = (...args: string[]) => withNamedBrowserTests(parseSelection(args, files));
  expect(select('-t', 'the search leads to a word in the glossary')).toMatchObject({
    node: ['.test.ts'],
    browser: ['tests/e2e/journeys/look-up.spec.ts'],
  });
  expect(select('map', '-t', 'nosuchname')).toMatchObject({ node: ['map'], browser: [] });
});

test.each<[Command, string[], string[]]>([
  ['test', ['./tests/map/map.test.ts', '-u'], ['vitest run tests/map/map.test.ts -u']],
  ['test', ['tests\\map', '--bail', '1'], ['vitest run tests/map --bail 1']],
  ['test:slow', ['map.test', '-t', 'map'], ['vitest run map.test -t map']],
  ['test', ['-u'], ['vitest run .test.ts -u']],
  [
    'test',
    ['components/Cell.astro'],
    [
      'npm run check:astro',
      'npm run build -- --outDir .cache/small-book',
      'playwright test tests/e2e/journeys/',
    ],
  ],
  ['test', ['map.spec.ts:12', '-t', 'zooms'], ['npm run build', 'playwright test map.spec.ts:12 -g zooms']],
  ['test', ['map'], ['vitest run map', 'npm run build', 'playwright test map']],
  [
    'test',
    ['tests/e2e/journeys'],
    ['npm run build -- --outDir .cache/small-book', 'playwright test tests/e2e/journeys'],
  ],
])('npm run %s -- %j runs only the selected tests', async (command, args, lines) => {
  expect(await linesOf(command, ...args)).toEqual(lines);
});

test.each([
  [['mpa'], 'No test file matches "mpa".'],
  [['LICENSE'], 'No test file matches "LICENSE".'],
  [['map', '-t', '('], 'Invalid regular expression'],
  [['map', '-t'], '-t needs the name of a test.'],
  [['--shard=4/3'], '--shard needs a part and the number of parts'],
])('the arguments %j are rejected', (args, message) => {
  expect(() => parseSelection(args, files)).toThrow(message);
});

test('a missing browser is skipped in npm test and fails test:slow, both with installation advice', async () => {
  const outcomeOf = (command: Command) =>
    stagesOf(command, [], false)
      .find(({ name }) => name === 'browser')
      ?.run({} as Shell);
  expect(stagesOf('test', [], false).map(({ name }) => name)).toEqual(
    stagesOf('test', []).map(({ name }) => (name === 'journeys' ? 'browser' : name)),
  );
  const notes = [expect.stringContaining('npx playwright install chromium')];
  expect(await outcomeOf('test')).toMatchObject({ failed: 0, skipped: 1, notes });
  expect(await outcomeOf('test:slow')).toMatchObject({ failed: 1, notes });
});

describe.runIf(process.platform === 'linux')('.ci/run', () => {
  /** Runs .ci/run with a fake npm. `quick` is the shell code that stands in for `npm test`. */
  function runWith(quick: string): { lines: string[]; status: number | null } {
    const bin = mkdtempSync(join(tmpdir(), 'one-pod-ci-'));
    onTestFinished(() => rmSync(bin, { recursive: true }));
    const npm = `case "$2" in test) ${quick};; test:slow) echo 5 passed, 0 failed;; esac`;
    // Fake these commands, so that the script installs nothing.
    for (const [name, script] of Object.entries({ npm, 'apt-get': '' }))
      writeFileSync(join(bin, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
    const env = { PATH: [bin, process.env['PATH']].join(delimiter) };
    const { stdout, status } = spawnSync('bash', [join(root, '.ci/run')], { env, encoding: 'utf8' });
    return { lines: stdout.split('\n').filter(Boolean), status };
  }

  test.each([
    ['echo 7 passed, 0 failed, 2 skipped', '12 passed, 0 failed', 0],
    ['echo 7 passed, 2 failed; exit 1', '7 passed, 2 failed', 1],
    ['echo Killed; exit 137', '0 passed, 1 failed', 1],
  ])('runs the slow tests only if npm test passes: %s', (quick, lastLine, expected) => {
    const { lines, status } = runWith(quick);
    expect([lines.at(-1), status]).toEqual([lastLine, expected]);
  });

  test('ends its log with the failure if npm test fails', () => {
    const failure = '  failed; alone: npm run lint';
    const { lines } = runWith(`echo '${failure}'; echo 7 passed, 1 failed; exit 1`);
    expect(lines.slice(-4)).toEqual([
      failure,
      '7 passed, 1 failed',
      'Stopped, because npm run test failed.',
      '7 passed, 1 failed',
    ]);
  });
});
