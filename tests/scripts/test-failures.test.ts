// @module-tag slow
/** Runs the real Vitest and Playwright on small projects whose tests fail or never end. */
import { execSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { root } from '../../scripts/testing/counts.ts';
import { browserTests, nodeTests, REPORTS } from '../../scripts/testing/stages.ts';
import { logOf } from './log-of.ts';

const STAGE = 'example';
const LOOP = "test('loops', () => { for (;;); });";
const CHAIN = "test('chains', async () => { for (;;) await null; });";
const PASS = "test('passes', () => {});";

/** Writes a temporary project with a test file for each of `texts`. Returns its `--config` argument. */
function project(config: string, texts: readonly string[]): string {
  mkdirSync(join(root, '.cache'), { recursive: true });
  const folder = mkdtempSync(join(root, '.cache/failing-'));
  onTestFinished(() => {
    rmSync(folder, { recursive: true });
    rmSync(join(REPORTS, `${STAGE}.json`), { force: true });
  });
  writeFileSync(join(folder, 'config.ts'), config);
  for (const [index, text] of texts.entries()) writeFileSync(join(folder, `${index}.test.ts`), text);
  return `--config=${join(folder, 'config.ts')}`;
}

const vitestProject = (texts: readonly string[], limitMs = 60_000): string =>
  project(
    `import usual from '../../vitest.config.ts';
    export default { test: { ...usual.test, dir: import.meta.dirname, include: ['*.test.ts'], setupFiles: [],
      globals: true, testTimeout: ${limitMs}, hookTimeout: ${limitMs} } };`,
    texts,
  );

test('Vitest kills and reports tests with an endless loop or microtask chain, and runs the rest', async () => {
  const config = vitestProject([`vi.useFakeTimers(); describe('a', () => { ${LOOP} });`, CHAIN, PASS], 3_000);
  const log = await logOf(nodeTests(STAGE, [config]));
  expect(log).toContain("0.test.ts -t 'a > loops'");
  expect(log).toContain("1.test.ts -t 'chains'");
  expect(log).toMatch(/\n1 passed, 2 failed.*\n$/);
});

test('Playwright kills and reports tests with an endless loop or microtask chain, and runs the rest', async () => {
  const config = project(
    `import { watchWorker } from '../../scripts/testing/playwright-watchdog.ts';
    watchWorker(5_000);
    export default { timeout: 5_000, workers: 2, outputDir: 'results' };`,
    [LOOP, CHAIN, PASS].map((text) => `import { test } from '@playwright/test'; ${text}`),
  );
  const log = await logOf(browserTests(STAGE, [config]));
  expect(log).toMatch(/without yielding.*-t 'loops'.*-t 'chains'.*\n1 passed, 2 failed\n$/s);
});

test.each([
  ['tests', "test('fails', () => { throw new Error('Broken'); });"],
  ['files', "throw new Error('Broken');"],
])('a run stops after about ten %s have failed', async (_, text) => {
  const log = await logOf(nodeTests(STAGE, [vitestProject(Array(30).fill(text))]));
  expect(log).toMatch(/Error: Broken.*\n0 passed, 1\d failed[^\n]*\n$/s);
});

test('the -t pattern that’s printed for a failure reruns only that test', async () => {
  const config = vitestProject([
    `describe('a (b)', () => { test("isn't\\nso", () => expect(1).toBe(2)); ${PASS} });`,
  ]);
  const name = / -t '(.+)'/.exec(await logOf(nodeTests(STAGE, [config])))?.[1] ?? '';
  expect(await logOf(nodeTests(STAGE, [config, '-t', name]))).toMatch(
    /expected 1 to be 2.*\n0 passed, 1 failed/s,
  );
});

test.skipIf(process.platform === 'win32')(
  'the command that’s printed after a shuffled run reproduces its order',
  async () => {
    const texts = [...'abcdefgh'].map(
      (letter) => `test('leaks', () => {
      globalThis.seen = (globalThis.seen ?? '') + '${letter}';
      if (seen.length === 8) throw new Error('Order: ' + seen);
    });`,
    );
    const args = [vitestProject(texts), '--maxWorkers=1', '--sequence.shuffle.files', '--sequence.seed=7'];
    const log = await logOf(nodeTests(STAGE, args));
    const [order, command] = [/Order: \w{8}/.exec(log)?.[0], /in the same order.*?: (.+)/.exec(log)?.[1]];
    expect(order).toMatch(/: (?!abcdefgh)/);
    expect(() => execSync(command ?? '', { stdio: 'pipe' })).toThrow(order);
  },
);
