/** Replays an attempt at a mystery, as release 51896964a saved it. */
import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { loadAttempt, variantFor } from '../../src/browser/state/saved-work/mystery-attempts.ts';
import { evaluateGoals } from '../../src/extras/mysteries/core/check.ts';
import { startMystery } from '../../src/extras/mysteries/core/run.ts';
import { buildVariant } from '../../src/extras/mysteries/core/variant.ts';
import { replayCommand } from '../../src/runtime/replay/rewind.ts';
import { bookMystery } from '../extras/mysteries/core/book-mysteries.ts';

const { name, saved, printed, verdict } = JSON.parse(
  readFileSync(new URL('51896964a/mystery-attempt.json', import.meta.url), 'utf8'),
);
const SEED = 3;

test('an attempt that removes the host of the scheduler’s probe keeps its output and its result', async () => {
  vi.stubGlobal('localStorage', { getItem: (key: string) => (key === name ? JSON.stringify(saved) : null) });
  onTestFinished(() => void vi.unstubAllGlobals());
  const attempt = loadAttempt('mysteries/never-placed', SEED);
  const variant = variantFor(attempt, buildVariant(bookMystery('never-placed'), SEED));
  const started = await startMystery(variant);
  const outputs: string[] = [];
  for (const command of attempt.commands ?? []) {
    const result = await replayCommand(started.cluster, command);
    if (result) outputs.push(result.stdout);
  }
  expect(outputs).toEqual(printed);
  expect(await evaluateGoals(started, variant)).toMatchObject({ solved: true, goals: verdict.goals });
});
