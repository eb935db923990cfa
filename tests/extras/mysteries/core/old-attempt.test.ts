/** An attempt that the release 8d309067 saved, with what its commands printed there. */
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

test('its commands print the same names and addresses, and solve the mystery', async () => {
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

test('an attempt without commands gets the new cluster', () => {
  store({ ...saved, commands: [] });
  expect(variantFor(loadAttempt(KEY, 1), variant).kubeSystem).toBe(true);
});
