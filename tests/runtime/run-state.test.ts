import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Micros } from '#engine';
import type { RunMessage } from '../../src/runtime/protocol.ts';
import { createRunState } from '../../src/runtime/run/run-state.ts';
import { lineFromNode, lineToNode, readFromNode } from '../../src/runtime/webcontainer/lines.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function newRun(patienceMs = 0) {
  const messages: RunMessage[] = [];
  const told: string[] = [];
  const state = createRunState(
    { files: { 'cell.ts': "const plugin = {\n  name: 'Quiet',\n};" }, entry: 'cell.ts' },
    { timeoutMs: 5_000, patienceMs, onMessage: (message) => messages.push(message) },
    {
      command: (id, request) =>
        told.push(
          `command ${id} ${'line' in request ? request.line : request.kind === 'pace' ? request.verdict : ''}`,
        ),
      stop: () => told.push('stop'),
      end: () => told.push('end'),
    },
  );
  return { state, messages, told };
}

test('time is counted from when reader code starts, not from the click', async () => {
  const { state, told } = newRun();
  await vi.advanceTimersByTimeAsync(60_000);
  expect(told).toEqual([]);
  state.started();
  await vi.advanceTimersByTimeAsync(5_000);
  expect(told).toEqual(['stop']);
});

test('a realm that does not even stop is ended by force, and the reader is told', async () => {
  const { state, messages, told } = newRun();
  state.started();
  await vi.advanceTimersByTimeAsync(6_000);
  expect(told).toEqual(['stop', 'end']);
  expect(await state.run.exit).toBe(124);
  expect(messages).toHaveLength(1);
  state.message({ type: 'entering', name: 'late' });
  state.stopped('waiting');
  expect(messages).toHaveLength(1);
});

test('a program that ended has no time limit, and a command has its own', async () => {
  const { state, told } = newRun();
  state.started();
  state.message({ type: 'ended', exitCode: 0 });
  await vi.advanceTimersByTimeAsync(60_000);
  expect(told).toEqual([]);
  const answer = state.run.kubectl('get pods');
  await vi.advanceTimersByTimeAsync(5_000);
  expect(told).toEqual(['command 1 get pods', 'stop']);
  state.stopped('looping');
  expect((await answer).exitCode).toBe(124);
});

test('a program that was getting somewhere gets no blame, but an offer of more time', async () => {
  const { state, messages } = newRun();
  state.started();
  const event = { id: 1, step: 15, actor: 'kubelet', kind: 'pod.bound', basis: '', source: '', data: {} };
  state.message({ type: 'trace', events: [{ ...event, at: 2_640_000_000 }] });
  await vi.advanceTimersByTimeAsync(5_000);
  state.stopped('simulating');
  expect(await state.run.exit).toBe(124);
  expect(messages.at(-1)).toMatchObject({
    output: {
      error: { message: expect.stringContaining('when the cluster was at 44 min'), longerMs: 30_000 },
    },
  });
});

test('a busy thread that still tells the cluster’s time isn’t an endless loop', async () => {
  const { state, messages } = newRun();
  state.started();
  await vi.advanceTimersByTimeAsync(4_800);
  state.message({ type: 'clock', now: 7_200_000_000, events: 1 });
  await vi.advanceTimersByTimeAsync(600);
  state.stopped('looping');
  expect(messages.at(-1)).toMatchObject({
    output: { error: { message: expect.stringContaining('when the cluster was at 2 h') } },
  });
});

/** Reports progress once a second, until the run is told to stop. Returns how many seconds that took. */
async function progressUntilStopped(
  { state, told }: ReturnType<typeof newRun>,
  eventsAt: (second: number) => number | undefined,
): Promise<number> {
  state.started();
  let second = 0;
  while (told.length === 0) {
    await vi.advanceTimersByTimeAsync(1_000);
    const events = eventsAt(++second);
    if (events !== undefined) state.message({ type: 'clock', now: second * 60_000_000, events });
  }
  state.stopped('looping');
  return second;
}

test.each<[string, (second: number) => number | undefined, number, string]>([
  ['makes progress', () => 100, 120, 'Stopped after 120 s, when the cluster was at 2 h. It was still busy.'],
  ['then loops', (second) => (second <= 20 ? 100 : undefined), 25, "Stopped after 5 s: the program didn't"],
  ['fills the memory', (second) => second * 50_000, 15, 'Stopped after 15 s, when the cluster was at 15 min'],
])('a slow simulation that %s', async (_, eventsAt, seconds, words) => {
  const run = newRun(120_000);
  expect(await progressUntilStopped(run, eventsAt)).toBe(seconds);
  expect(run.messages).toMatchObject([{ output: { error: { message: expect.stringContaining(words) } } }]);
});

test('progress after a program’s end starts no time limit', async () => {
  const { state, told } = newRun(120_000);
  state.started();
  state.message({ type: 'ended', exitCode: 0 });
  state.message({ type: 'clock', now: 1, events: 1 });
  await vi.advanceTimersByTimeAsync(60_000);
  expect(told).toEqual([]);
});

test('while the realm waits for a file of the engine, no time is counted', async () => {
  const { state, told } = newRun();
  state.started();
  await vi.advanceTimersByTimeAsync(4_000);
  state.loading();
  await vi.advanceTimersByTimeAsync(60_000);
  expect(told).toEqual([]);
  state.loaded();
  await vi.advanceTimersByTimeAsync(999);
  expect(told).toEqual([]);
  // Waiting for a file gives a program no more time than it had left.
  await vi.advanceTimersByTimeAsync(1);
  expect(told).toEqual(['stop']);
});

test('a command whose realm waits for a file has all of its time after that', async () => {
  const { state, told } = newRun();
  state.message({ type: 'ended', exitCode: 0 });
  void state.run.kubectl('get pods');
  state.loading();
  await vi.advanceTimersByTimeAsync(60_000);
  state.loaded();
  await vi.advanceTimersByTimeAsync(4_999);
  expect(told).toEqual(['command 1 get pods']);
  await vi.advanceTimersByTimeAsync(1);
  expect(told).toEqual(['command 1 get pods', 'stop']);
});

test('what is about a plugin by its name is shown at the line that names it', async () => {
  const { state, messages } = newRun();
  const error = { name: 'TypeError', message: 'NaN', readerCode: 'Quiet' };
  state.message({ type: 'output', output: { kind: 'error', error } });
  state.started();
  state.message({ type: 'entering', name: 'Quiet' });
  await vi.advanceTimersByTimeAsync(5_000);
  state.stopped('looping');
  const place = { file: 'cell.ts', line: 2, column: 3 };
  expect(messages).toMatchObject([
    { output: { error: { name: 'TypeError', ...place } } },
    { type: 'entering' },
    { output: { error: { name: 'TimedOut', ...place } } },
  ]);
});

test('a program that runs out of time is told its limit in seconds', async () => {
  const { state, messages } = newRun();
  state.started();
  await vi.advanceTimersByTimeAsync(5_000);
  state.stopped('waiting');
  expect(messages).toMatchObject([
    { output: { error: { message: expect.stringMatching(/^Stopped after 5 s:/) } } },
  ]);
});

test('commands go one after the other', async () => {
  const { state, told } = newRun();
  state.message({ type: 'ended', exitCode: 0 });
  state.run.kubectl('first');
  state.run.kubectl('second');
  await vi.advanceTimersByTimeAsync(1);
  expect(told).toEqual(['command 1 first']);
  state.message({ type: 'command-result', id: 1, result: { stdout: '', stderr: '', exitCode: 0 } });
  await vi.advanceTimersByTimeAsync(1);
  expect(told).toEqual(['command 1 first', 'command 2 second']);
});

const progress = (streams: boolean) => ({ now: 1 as Micros, streams, stdout: '', stderr: '' });

test('a command that tells of itself is no loop: whoever watches it decides how long it goes on', async () => {
  const { state, told } = newRun();
  state.started();
  state.message({ type: 'ended', exitCode: 0 });
  let asked = 0;
  const answer = state.run.command({ kind: 'kubectl', line: 'get pods -w' }, async () => {
    await new Promise((resolve) => setTimeout(resolve, 4_000));
    return ++asked < 3 ? 'go on' : 'interrupt';
  });
  await vi.advanceTimersByTimeAsync(4_000);
  for (let second = 0; second < 3; second++) {
    state.message({ type: 'command-progress', id: 1, progress: progress(true) });
    await vi.advanceTimersByTimeAsync(4_900);
  }
  expect(told).toEqual([
    'command 1 get pods -w',
    'command 1 go on',
    'command 1 go on',
    'command 1 interrupt',
  ]);
  // Nobody can keep one that does not answer any more.
  await vi.advanceTimersByTimeAsync(5_000);
  expect(told.at(-1)).toBe('stop');
  state.stopped('looping');
  expect((await answer).exitCode).toBe(124);
});

test('what streams is interrupted where nobody watches, what only takes long goes on', async () => {
  const { state, told } = newRun();
  state.message({ type: 'ended', exitCode: 0 });
  void state.run.kubectl('get pods -w');
  await vi.advanceTimersByTimeAsync(1);
  for (const streams of [false, true]) {
    state.message({ type: 'command-progress', id: 1, progress: progress(streams) });
    await vi.advanceTimersByTimeAsync(1);
  }
  expect(told.slice(1)).toEqual(['command 1 go on', 'command 1 interrupt']);
});

test('what is completed while a command runs waits for its end', async () => {
  const { state, told } = newRun();
  state.message({ type: 'ended', exitCode: 0 });
  const completions = { from: 4, candidates: [{ text: 'pods' }] };
  const asked = state.run.complete('get p', []);
  await vi.advanceTimersByTimeAsync(1);
  state.message({ type: 'completions', id: 1, completions });
  expect(await asked).toEqual(completions);
  void state.run.kubectl('get pods');
  await vi.advanceTimersByTimeAsync(1);
  const later = state.run.complete('get p', []);
  await vi.advanceTimersByTimeAsync(1);
  expect(told).toEqual(['command 1 get p', 'command 2 get pods']);
  state.message({ type: 'command-result', id: 2, result: { stdout: '', stderr: '', exitCode: 0 } });
  await vi.advanceTimersByTimeAsync(1);
  expect(told.at(-1)).toBe('command 3 get p');
  state.message({ type: 'completions', id: 3, completions });
  expect(await later).toEqual(completions);
});

/** What the page gets from this text, one character at a time. */
function readByPage(text: string): { received: unknown[]; others: string[] } {
  const [received, others]: [unknown[], string[]] = [[], []];
  const read = readFromNode(
    (got) => received.push(got),
    (other) => others.push(other),
  );
  for (const char of text) read(char);
  return { received, others };
}

const exited = { type: 'exited' as const, run: 1, exitCode: 0, printed: 'größe=… ~\n@one-pod \u0001' };

test('a message survives a terminal: in pieces, with broken lines and escape sequences, beside other text', () => {
  const line = lineFromNode(exited);
  expect(line).toMatch(/^\n[ -~]*\n$/);
  const broken = line.replace(/.{20}/g, '$&\u001b[0K\r\n');
  expect(readByPage(`hello\r\n${broken}> ${line}`)).toEqual({
    received: [exited, exited],
    others: ['hello', '> '],
  });
});

test('what a terminal echoes is no message for the page, and no output, even within a message', () => {
  const [echo, line] = [lineToNode({ type: 'ping', run: 1 }), lineFromNode(exited)];
  expect(readByPage(echo + line.slice(0, 30) + echo + line.slice(30))).toEqual({
    received: [exited],
    others: [],
  });
});

test('a damaged message leaves the next one alone', () => {
  const line = lineFromNode(exited);
  expect(readByPage(line.replace('"run"', '') + line)).toEqual({
    received: [exited],
    others: ['The terminal has damaged a message.'],
  });
});

test('each checkpoint restarts the time limit, but only 100 times', async () => {
  const { state, told } = newRun();
  state.started();
  for (let day = 0; day <= 100; day++) {
    await vi.advanceTimersByTimeAsync(4_000);
    state.message({ type: 'checkpoint' });
  }
  expect(told).toEqual([]);
  await vi.advanceTimersByTimeAsync(1_000);
  expect(told).toEqual(['stop']);
});
