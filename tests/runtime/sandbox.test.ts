import { expect, test, vi } from 'vitest';
import { createSandbox } from '../../src/runtime/sandbox/sandbox.ts';

test('a sandbox opens one frame, however often it’s started', () => {
  const load = vi.fn((): Promise<string> => new Promise(() => {}));
  const sandbox = createSandbox({ load });
  const { signal } = new AbortController();
  void sandbox.boot(signal);
  void sandbox.boot(signal);
  expect(load.mock.calls).toEqual([['frame.js']]);
});
