/** Programs in Node.js whose container stops answering: each of them ends, with words for the reader. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import {
  type CellRuntime,
  exitCodes,
  type RunMessage,
  type RunningProgram,
} from '../../src/programs/protocol.ts';
import { FakeClient, type FakeContainer, leavePage, pageWith } from './fake-client.ts';

let client: FakeClient;
let runtime: CellRuntime;
beforeEach(async () => {
  client = new FakeClient();
  await pageWith(client);
  const { createWebContainer } = await import('../../src/programs/webcontainer/webcontainer.ts');
  runtime = createWebContainer({ load: async () => '{ "engine": [] }' });
});
afterEach(leavePage);

/** Starts a program, and returns its container. */
async function start(answers?: FakeContainer['answers']): Promise<FakeContainer> {
  run = newRun();
  if (client.booted.length === 0)
    await client.answer((container) => {
      container.answers = answers ?? 'all';
    });
  return client.booted.at(-1) as FakeContainer;
}

let run: RunningProgram;
let messages: RunMessage[];
function newRun(): RunningProgram {
  messages = [];
  return runtime.run(
    { files: { 'cell.ts': '' }, entry: 'cell.ts' },
    { timeoutMs: 5_000, onMessage: (message) => messages.push(message) },
  );
}
const errors = () =>
  messages.flatMap((message) =>
    message.type === 'output' && message.output.kind === 'error' ? [message.output.error.message] : [],
  );

test('Node.js never starts', async () => {
  const container = await start('none');
  await vi.advanceTimersByTimeAsync(30_000);
  expect(await run.exit).toBe(exitCodes.failed);
  expect(errors()).toEqual(['Node.js didn’t start within 30 s. Try again, or reload the page.']);
  expect(container.spawned).toHaveLength(1);
});

test('Node.js never starts the program, and the next one gets another process', async () => {
  const container = await start('ready');
  await vi.advanceTimersByTimeAsync(30_000);
  expect(await run.exit).toBe(exitCodes.failed);
  expect(errors()).toEqual(['Node.js didn’t start your program within 30 s. Run it again.']);
  container.answers = 'all';
  await start();
  await vi.advanceTimersByTimeAsync(0);
  expect(await run.exit).toBe(exitCodes.ok);
  expect(container.spawned.map(({ isKilled }) => isKilled)).toEqual([true, false]);
});

test('the container has an internal error while Node.js starts', async () => {
  const container = await start('none');
  container.fail({ message: 'The kernel is gone' });
  await vi.advanceTimersByTimeAsync(0);
  expect(await run.exit).toBe(exitCodes.failed);
  expect(errors()).toEqual(['The WebContainer has a problem. StackBlitz says: “The kernel is gone.”']);
});

test('a program that was stopped before it began leaves Node.js alone', async () => {
  const container = await start('ready');
  run.kill();
  await vi.advanceTimersByTimeAsync(60_000);
  expect(container.spawned).toMatchObject([{ isKilled: false }]);
});
