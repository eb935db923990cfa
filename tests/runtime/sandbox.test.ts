import { expect, test, vi } from 'vitest';
import { SandboxError } from '../../src/runtime/failure.ts';
import { createSandbox } from '../../src/runtime/sandbox/sandbox.ts';

test('a sandbox opens one frame, however often it’s started', () => {
  const load = vi.fn((): Promise<string> => new Promise(() => {}));
  const sandbox = createSandbox({ load });
  const { signal } = new AbortController();
  void sandbox.boot(signal);
  void sandbox.boot(signal);
  expect(load.mock.calls).toEqual([['frame.js']]);
});

test.each([
  [{ reason: 'timeout' }, 2],
  [{ reason: 'download', path: 'frame.js', status: 404 }, 1],
] as const)('a sandbox that fails to start with %j is tried %i times', async (failure, tries) => {
  const load = vi.fn(() => Promise.reject(new SandboxError(failure)));
  const onMessage = vi.fn();
  await createSandbox({ load }).run({ files: { 'a.ts': '' }, entry: 'a.ts' }, { timeoutMs: 1_000, onMessage })
    .exit;
  expect(load).toHaveBeenCalledTimes(tries);
  expect(onMessage.mock.calls).toMatchObject([[{ output: { error: { failure } } }]]);
});
