/**
 * Tests how the sandbox's iframe assigns workers to runs, and what it reports to the page, with fake workers.
 */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { RunMessage } from '../../src/runtime/protocol.ts';
import type { FrameToPage, FrameToWorker, WorkerToFrame } from '../../src/runtime/sandbox/messages.ts';

class FakeWorker {
  onmessage: ((event: { data: WorkerToFrame }) => void) | undefined;
  state: 'idle' | 'dirty' | 'looping' | 'terminated' = 'idle';

  postMessage({ type }: FrameToWorker): void {
    if (type === 'run') assignedWorkers.push(this);
    if (this.state === 'looping') return;
    if (type === 'engine') this.say({ type: 'ready' });
    if (type === 'ping') this.say({ type: 'pong', activity: 'simulating' });
    if (type === 'reset') this.say({ type: 'reset', isClean: this.state === 'idle' });
  }
  say(data: WorkerToFrame): void {
    this.onmessage?.({ data });
  }
  send(message: RunMessage): void {
    this.say({ type: 'message', message });
  }
  terminate(): void {
    this.state = 'terminated';
  }
}

const FRAME = '../../src/runtime/sandbox/frame';
const mocks = {
  page: { postToPage: (message: FrameToPage) => pageMessages.push(message) },
  program: { linkProgram: async () => [], createProgramUrls: async () => ({}) },
  chunks: { chunkUrl: async () => '', codeFormat: async () => ({ startWorker: () => new FakeWorker() }) },
};
const ENDED: RunMessage = { type: 'ended', exitCode: 0 };
let frame: typeof import('../../src/runtime/sandbox/frame/runs.ts');
let assignedWorkers: FakeWorker[];
let pageMessages: FrameToPage[];
let visits = 0;

beforeEach(async () => {
  [assignedWorkers, pageMessages] = [[], []];
  vi.stubGlobal('WORKER_SCRIPT', '');
  for (const [name, mock] of Object.entries(mocks)) vi.doMock(`${FRAME}/${name}.ts`, () => mock);
  // Each test gets a new frame. `vi.resetModules` would make other test files load their modules again.
  const workers = await import(`${FRAME}/workers.ts?visit=${++visits}`);
  vi.doMock(`${FRAME}/workers.ts`, () => workers);
  frame = await import(`${FRAME}/runs.ts?visit=${visits}`);
  vi.useFakeTimers();
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  for (const name of [...Object.keys(mocks), 'workers']) vi.doUnmock(`${FRAME}/${name}.ts`);
});

async function start(run: number, reusesWorker = true): Promise<FakeWorker> {
  void frame.startRun({ type: 'run', run, program: { files: {}, entry: 'a.ts' }, past: {}, reusesWorker });
  await vi.runAllTimersAsync();
  return assignedWorkers.at(-1) as FakeWorker;
}

test.each<RunMessage>([ENDED, { type: 'checkpoint' }])(
  'a worker is reused if its run is stopped after the message $type',
  async (message) => {
    const worker = await start(1);
    worker.send(message);
    void frame.stopRun(1, false);
    await start(2);
    expect(assignedWorkers.map((each) => each === worker)).toEqual([true, true]);
    expect(worker.state).toBe('idle');
  },
);

test.each(['stopRun', 'endRun'] as const)('%s ends a worker whose program is running', async (end) => {
  const worker = await start(1);
  await frame[end](1, false);
  expect(await start(2)).not.toBe(worker);
  expect(worker.state).toBe('terminated');
});

test.each<[string, (worker: FakeWorker) => unknown]>([
  ['loops after its program’s end', (worker) => (worker.state = 'looping')],
  ['can’t be restored', (worker) => (worker.state = 'dirty')],
  ['waits for a part of the engine', (worker) => worker.say({ type: 'need', name: 'cel.js' })],
  [
    'has run a command',
    () => frame.sendCommand({ type: 'command', run: 1, id: 1, request: { kind: 'sleep', span: '1h' } }),
  ],
])('a worker that %s is replaced', async (_, spoil) => {
  const worker = await start(1);
  worker.send(ENDED);
  spoil(worker);
  void frame.stopRun(1, false);
  expect(await start(2)).not.toBe(worker);
  expect(worker.state).toBe('terminated');
});

test('a finished run’s worker stays reserved for terminal commands until the run is stopped', async () => {
  const worker = await start(1);
  worker.send(ENDED);
  expect(await start(2)).not.toBe(worker);
  expect(worker.state).toBe('idle');
});

test('a run with reusesWorker off gets a new worker, which is terminated afterward', async () => {
  const used = await start(1);
  used.send(ENDED);
  frame.endRun(1);
  const fresh = await start(2, false);
  fresh.send(ENDED);
  frame.endRun(2);
  expect([used.state, fresh.state]).toEqual(['idle', 'terminated']);
});

test('a worker is replaced after 100 programs', async () => {
  for (let run = 1; run <= 101; run++) {
    (await start(run)).send(ENDED);
    frame.endRun(run);
  }
  expect(assignedWorkers.findIndex((worker) => worker !== assignedWorkers[0])).toBe(100);
});

test('a run that’s ended before it has a worker never starts', async () => {
  const starting = start(1);
  frame.endRun(1);
  await starting;
  expect(assignedWorkers).toEqual([]);
});

test.each([
  ['idle', 'simulating'],
  ['looping', 'looping'],
] as const)('after a time-out, a worker that’s %s is reported as %s', async (state, activity) => {
  const worker = await start(1);
  worker.send({ type: 'checkpoint' });
  worker.state = state;
  await Promise.all([frame.stopRun(1, true), vi.runAllTimersAsync()]);
  expect([pageMessages.at(-1), worker.state]).toEqual([{ type: 'stopped', run: 1, activity }, 'terminated']);
});

test.each<[RunMessage, number]>([
  [{ type: 'entering', name: 'Yours' }, 5_000],
  [{ type: 'checkpoint' }, 5_100],
])('a flood of %j ends the run', async (message, relayed) => {
  const worker = await start(1);
  for (let count = 0; count < 6_000; count++) worker.send(message);
  expect(pageMessages.slice(relayed)).toEqual([{ type: 'flooded', run: 1 }]);
});
