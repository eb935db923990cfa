import { signal } from '@preact/signals';
import { expect, test } from 'vitest';
import { Runner } from '../../../../src/browser/state/run/runner.ts';
import { askForCalls } from '../../../../src/browser/widgets/cell/call/call-source.ts';
import type { Cell } from '../../../../src/browser/widgets/cell/cell.ts';
import { createFakeRuntime } from '../../state/run/fake-sandbox.ts';

const BOOK = 'console.log(1);';

test.each([
  ['never runs someone else’s code before the reader presses Run', 'console.log(2);', true, 0],
  ['runs the book’s program once, even if the card holds someone else’s code', BOOK, true, 1],
  ['repeats the reader’s own program once if its worker is gone', 'console.log(2);', false, 1],
])('inspecting a plugin’s call %s', async (_, code, waitsForRun, times) => {
  const sandbox = createFakeRuntime();
  const cell = {
    source: { key: 'steps/score.ts', original: BOOK },
    origin: signal({ waitsForRun }),
    runs: { seed: signal(), running: signal() },
    playback: { calledRun: signal() },
    store: { realmOf() {}, runtimes: { warmParts() {} }, runner: new Runner(async () => '', sandbox) },
  } as unknown as Cell;
  await askForCalls(cell, code, undefined, {});
  await askForCalls(cell, code, undefined, { index: 0 });
  expect(sandbox.started).toHaveLength(times);
});
