/** Tests compatibility with a reader's progress on a mystery (an attempt), as saved by release 8d309067. */
import { readFileSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import {
  loadAttempt,
  saveAttempt,
  variantFor,
} from '../../../../src/browser/state/saved-work/mystery-attempts.ts';
import { evaluateGoals } from '../../../../src/extras/mysteries/core/check.ts';
import { startMystery } from '../../../../src/extras/mysteries/core/run.ts';
import { buildVariant } from '../../../../src/extras/mysteries/core/variant.ts';
import { replayCommand } from '../../../../src/runtime/replay/rewind.ts';
import { bookMystery } from './book-mysteries.ts';

const { name, saved, printed } = JSON.parse(
  readFileSync(new URL('attempt-8d309067.json', import.meta.url), 'utf8'),
);
const KEY = 'mysteries/wont-drain';
const variant = buildVariant(bookMystery('wont-drain'), 1);

function store(attempt: object): void {
  const items = new Map([[name, JSON.stringify(attempt)]]);
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, value: string) => items.set(key, value),
  });
}
afterEach(() => void vi.unstubAllGlobals());

test('an old saved attempt replays with the same output, and solves the mystery', async () => {
  store(saved);
  saveAttempt(KEY, 1, loadAttempt(KEY, 1));
  const attempt = loadAttempt(KEY, 1);
  const played = variantFor(attempt, variant);
  const started = await startMystery(played);
  const outputs: string[] = [];
  for (const command of attempt.commands ?? []) {
    const result = await replayCommand(started.cluster, command);
    if (result) outputs.push(result.stdout);
  }
  expect(outputs).toEqual(printed);
  expect((await evaluateGoals(started, played)).solved).toBe(true);
});

test('an old saved attempt without commands gets the current cluster, with kubeSystem', () => {
  store({ ...saved, commands: [] });
  expect(variantFor(loadAttempt(KEY, 1), variant).kubeSystem).toBe(true);
});
