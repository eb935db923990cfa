import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { KilledRuns } from '../../../src/runtime/webcontainer/killed-runs.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test.each([
  { endMs: 100, getsPorts: true, isStuck: false },
  { endMs: 8_000, getsPorts: false, isStuck: false },
  { endMs: 600_000, getsPorts: false, isStuck: true },
])(
  'a killed run that takes $endMs ms to end delays the next by a second at most, and is stuck: $isStuck',
  async ({ endMs, getsPorts, isStuck }) => {
    const [killed, onStuck] = [new KilledRuns(), vi.fn()];
    void killed.track(new Promise((resolve) => setTimeout(resolve, endMs)), onStuck);
    const ports = killed.waitForPorts();
    await vi.advanceTimersByTimeAsync(1_000);
    expect(await ports).toBe(getsPorts);
    await vi.advanceTimersByTimeAsync(60_000);
    expect(onStuck).toHaveBeenCalledTimes(Number(isStuck));
    expect(await killed.waitForPorts()).toBe(!isStuck);
  },
);
