/** Checks that a run ends with a clear error, or recovers, when its WebContainer stops responding. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import {
  type CellRuntime,
  exitCodes,
  type RunMessage,
  type RunningProgram,
} from '../../../src/runtime/protocol.ts';
import { FakeClient, type FakeContainer, setUpFakePage, tearDownFakePage } from './fake-client.ts';

let client: FakeClient;
let runtime: CellRuntime;
beforeEach(async () => {
  client = new FakeClient();
  await setUpFakePage(client);
  const { createWebContainer } = await import('../../../src/runtime/webcontainer/webcontainer.ts');
  runtime = createWebContainer({ load: async () => '{ "engine": [] }' });
});
afterEach(tearDownFakePage);

/** Starts a program, and returns its container. */
async function start(answers?: FakeContainer['answers']): Promise<FakeContainer> {
  run = newRun();
  if (client.booted.length === 0)
    await client.finishBoot((container) => {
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

test('a run fails if the container doesn’t mount the book’s files within 60 s', async () => {
  run = newRun();
  await client.finishBoot((container) => {
    container.mount = () => new Promise(() => {});
  });
  await vi.advanceTimersByTimeAsync(60_000);
  expect(errors()).toEqual(['The WebContainer didn’t load the book’s files within 60 s.']);
});

const commandsOf = ({ spawned }: FakeContainer): string[] =>
  spawned.map(({ command, isKilled }) => `${command}${isKilled ? ' (killed)' : ''}`);

test('a run fails if Node.js doesn’t respond within 30 s', async () => {
  await start('none');
  await vi.advanceTimersByTimeAsync(40_000);
  expect(await run.exit).toBe(exitCodes.failed);
  expect(errors()).toEqual([
    'The WebContainer started, but it doesn’t run programs. Node.js didn’t answer within 30 s.',
  ]);
});

test('if the shared runner fails its self-test, each program gets its own process', async () => {
  const container = await start('plain');
  await vi.advanceTimersByTimeAsync(11_000);
  expect(await run.exit).toBe(exitCodes.ok);
  expect(commandsOf(container)).toEqual([
    'node engine/runner.js (killed)',
    'node engine/one-program.js 3 (killed)',
    'node engine/one-program.js 1',
  ]);
});

test('an unresponsive Node.js process is killed, and the next program gets a new one', async () => {
  const container = await start();
  container.answers = 'none';
  await start();
  await vi.advanceTimersByTimeAsync(30_000);
  expect(await run.exit).toBe(exitCodes.failed);
  expect(errors()).toEqual(['Node.js didn’t start your program within 30 s. Run it again.']);
  container.answers = 'all';
  await start();
  await vi.advanceTimersByTimeAsync(0);
  expect(await run.exit).toBe(exitCodes.ok);
  expect(commandsOf(container)).toEqual(['node engine/runner.js (killed)', 'node engine/runner.js']);
});

test('a Node.js crash is reported even if its output stream stays open', async () => {
  const container = await start();
  container.answers = 'none';
  await start();
  await vi.advanceTimersByTimeAsync(0);
  container.spawned[0]?.exit(7);
  await vi.advanceTimersByTimeAsync(1_000);
  expect(errors()).toEqual(['Node.js exited with code 7, and your program stopped.']);
});

test('a run fails if the container has an internal error while Node.js starts', async () => {
  const container = await start('none');
  container.fail({ message: 'The kernel is gone' });
  await vi.advanceTimersByTimeAsync(0);
  expect(await run.exit).toBe(exitCodes.failed);
  expect(errors()).toEqual(['The WebContainer has a problem. StackBlitz says: “The kernel is gone.”']);
});

test('stopping a program before it starts doesn’t kill the shared runner', async () => {
  const container = await start();
  container.answers = 'none';
  await start();
  await vi.advanceTimersByTimeAsync(0);
  run.kill();
  await vi.advanceTimersByTimeAsync(60_000);
  expect(container.spawned).toMatchObject([{ isKilled: false }]);
});
