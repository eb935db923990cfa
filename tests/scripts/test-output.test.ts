/** Tests what the runner behind `npm test` prints, and when it stops early. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { emptyOutcome, type StageOutcome, singleCheckOutcome } from '../../scripts/testing/counts.ts';
import { showProgress } from '../../scripts/testing/progress.ts';
import type { Stage } from '../../scripts/testing/stages.ts';
import { logOf } from './log-of.ts';

const stage = (outcome: Partial<StageOutcome>): Stage => ({
  name: 'tests',
  run: async () => ({ ...emptyOutcome, ...outcome }),
});

test('the test runner only logs a command’s output if it fails, and strips colors', async () => {
  const script = (code: string): Stage => ({
    name: 'check',
    run: async (shell) => singleCheckOutcome((await shell(['node', '-e', code])).succeeded, 'again'),
  });
  const log = await logOf(
    script("console.log('fine')"),
    script("console.log('\\x1b[31mbroken'); process.exitCode = 1"),
  );
  expect(log).not.toContain('fine');
  expect(log).toMatch(/\nbroken\n.*: again\n\n1 passed, 1 failed\n$/s);
});

test('the test runner starts no more stages after ten failures', async () => {
  const log = await logOf(stage({ failed: 9 }), stage({ failed: 1 }), stage({ passed: 1 }));
  expect(log).toMatch(/didn't run.*\n0 passed, 10 failed\n$/s);
});

test('a failed build only stops the tests that need the book', async () => {
  const log = await logOf(
    { ...stage({ failed: 1 }), book: 'builds' },
    { ...stage({ passed: 5 }), book: 'needs' },
    stage({ passed: 2 }),
  );
  expect(log).toMatch(/\n2 passed, 1 failed\n$/);
});

test('the test runner fails if no test matches the selection', async () => {
  expect(await logOf(stage({ left: 4 }))).toMatch(/No test matches.*\n0 passed, 1 failed\n$/s);
});

test('the list of the ten slowest files sums each file’s time over all stages', async () => {
  const times = [...'abcdefghijkl'].map((file, index) => [file, index * 1_000] as const);
  const log = await logOf(stage({ passed: 1, times }), stage({ times: [['c', 10_000]] }));
  expect(log.match(/(?<= s {2})\w/g)?.join('')).toBe('clkjihgfed');
});

test('showProgress logs fewer than 24 lines in an hour', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const lines: string[] = [];
  showProgress({ write: (line) => lines.push(line) }).stages.set('browser', '1 of 2 tests');
  vi.advanceTimersByTime(3_600_000);
  expect(lines[0]).toContain('browser (1 of 2 tests)');
  expect(lines.length).toBeGreaterThan(10);
  expect(lines.length).toBeLessThan(24);
});
