import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { FakeClient, setUpFakePage, tearDownFakePage } from '../../../runtime/webcontainer/fake-client.ts';

let client: FakeClient;
beforeEach(async () => {
  client = new FakeClient();
  await setUpFakePage(client);
  vi.stubGlobal('HTMLElement', class {});
});
afterEach(tearDownFakePage);

/** Starts a program that never creates a cluster. `failure` is set once the terminal reports an error. */
async function serve(): Promise<{ failure?: string }> {
  const { serveProgram } = await import('../../../../src/browser/widgets/cell/node/serve-program.ts');
  const outcome: { failure?: string } = {};
  const program = { files: { 'cell.ts': '' }, entry: 'cell.ts' };
  serveProgram(program, async () => '{ "engine": [] }', new AbortController().signal).catch(
    (error: Error) => {
      outcome.failure = error.message;
    },
  );
  await client.finishBoot();
  await vi.advanceTimersByTimeAsync(1_000);
  return outcome;
}

test('serveProgram fails if the program creates no cluster within 30 seconds', async () => {
  const outcome = await serve();
  expect(outcome.failure).toBeUndefined();
  await vi.advanceTimersByTimeAsync(30_000);
  expect(outcome.failure).toContain('It didn’t create a cluster within 30 s.');
});

test('serveProgram fails with the WebContainer’s error message if the container crashes', async () => {
  const outcome = await serve();
  client.booted[0]?.fail({ message: 'The kernel is gone' });
  await vi.advanceTimersByTimeAsync(0);
  expect(outcome.failure).toBe('The WebContainer has a problem. StackBlitz says: “The kernel is gone.”');
});
