import { expect, onTestFinished, test, vi } from 'vitest';
import type { Pace } from '../../../src/runtime/protocol.ts';
import { watchTerminal } from '../../../src/runtime/webcontainer/terminal-watch.ts';

test('watchTerminal pauses its timeout while the page handles a progress report', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const onSilence = vi.fn();
  const watch = watchTerminal(1_000, onSilence);
  void watch.until(new Promise(() => {}));
  await vi.advanceTimersByTimeAsync(400);
  const pace = watch.paced(() => new Promise((resolve) => setTimeout(() => resolve('go on'), 5_000)));
  void pace({} as Parameters<Pace>[0]);
  await vi.advanceTimersByTimeAsync(5_599);
  expect(onSilence).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(1);
  expect(onSilence).toHaveBeenCalledOnce();
});
