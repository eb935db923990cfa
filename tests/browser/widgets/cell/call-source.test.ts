import { signal } from '@preact/signals';
import { expect, test, vi } from 'vitest';
import { CallSource } from '../../../../src/browser/widgets/cell/call/call-source.ts';
import type { Cell } from '../../../../src/browser/widgets/cell/cell.ts';

const BOOK = 'console.log(1);';

test.each([
  ['never runs someone else’s code before the reader presses Run', 'console.log(2);', true, 0],
  ['runs the book’s program once, even if the card holds someone else’s code', BOOK, true, 1],
  ['repeats the reader’s own program once if its worker is gone', 'console.log(2);', false, 1],
])('inspecting a plugin’s call %s', async (_, code, waitsForRun, times) => {
  const run = vi.fn(() => ({ ask: async () => ({ events: [] }) }));
  const source = new CallSource({
    source: { key: 'steps/score.ts', original: BOOK },
    origin: signal({ waitsForRun }),
    runs: { seed: signal(), running: signal() },
    playback: { calledRun: signal() },
    store: { realmOf() {}, runtimes: { warmParts() {}, sandbox: { run } } },
  } as unknown as Cell);
  await source.ask(code, undefined, {});
  await source.ask(code, undefined, { index: 0 });
  expect(run).toHaveBeenCalledTimes(times);
});
