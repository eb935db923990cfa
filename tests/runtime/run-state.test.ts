import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Micros } from '#engine';
import type { RunMessage } from '../../src/runtime/protocol.ts';
import { createRunState } from '../../src/runtime/run/run-state.ts';
import { lineFromNode, lineToNode, readFromNode } from '../../src/runtime/webcontainer/lines.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function newRun(patienceMs = 0) {
  const messages: RunMessage[] = [];
  const calls: string[] = [];
  const state = createRunState(
    { files: { 'cell.ts': "const plugin = {\n  name: 'Quiet',\n};" }, entry: 'cell.ts' },
    { timeoutMs: 5_000, patienceMs, onMessage: (message) => messages.push(message) },
    {
      command: (id, request) =>
        calls.push(
          `command ${id} ${'line' in request ? request.line : request.kind === 'pace' ? request.verdict : ''}`,
        ),
      stop: () => calls.push('stop'),
      end: () => calls.push('end'),
    },
  );
  return { state, messages, calls };
}

test("the time limit starts when the reader's code does", async () => {
  const { state, calls } = newRun();
  await vi.advanceTimersByTimeAsync(60_000);
  expect(calls).toEqual([]);
  state.started();
  await vi.advanceTimersByTimeAsync(5_000);
  expect(calls).toEqual(['stop']);
});

test('a program that ignores the request to stop is killed, and the timeout is reported once', async () => {
  const { state, messages, calls } = newRun();
  state.started();
  await vi.advanceTimersByTimeAsync(6_000);
  expect(calls).toEqual(['stop', 'end']);
  expect(await state.run.exit).toBe(124);
  expect(messages).toHaveLength(1);
  state.message({ type: 'entering', name: 'late' });
  state.stopped('waiting');
  expect(messages).toHaveLength(1);
});

test('the time limit ends with the program, and restarts for each terminal command', async () => {
  const { state, calls } = newRun();
  state.started();
  state.message({ type: 'ended', exitCode: 0 });
  await vi.advanceTimersByTimeAsync(60_000);
  expect(calls).toEqual([]);
  const answer = state.run.command({ kind: 'kubectl', line: 'get pods' });
  await vi.advanceTimersByTimeAsync(5_000);
  expect(calls).toEqual(['command 1 get pods', 'stop']);
  state.stopped('looping');
  expect((await answer).exitCode).toBe(124);
});

test("a timeout during a simulation reports the cluster's time, and offers a longer limit", async () => {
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

test('a busy thread that still reports the cluster’s time isn’t treated as an endless loop', async () => {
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

/** Reports progress once a second, until the run is asked to stop. Returns how many seconds that took. */
async function progressUntilStopped(
  { state, calls }: ReturnType<typeof newRun>,
  eventsAt: (second: number) => number | undefined,
): Promise<number> {
  state.started();
  let second = 0;
  while (calls.length === 0) {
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
])(
  'a slow simulation that %s is stopped at the right time, with the right message',
  async (_, eventsAt, seconds, message) => {
    const run = newRun(120_000);
    expect(await progressUntilStopped(run, eventsAt)).toBe(seconds);
    expect(run.messages).toMatchObject([
      { output: { error: { message: expect.stringContaining(message) } } },
    ]);
  },
);

test('a progress message after the program has ended doesn’t restart the time limit', async () => {
  const { state, calls } = newRun(120_000);
  state.started();
  state.message({ type: 'ended', exitCode: 0 });
  state.message({ type: 'clock', now: 1, events: 1 });
  await vi.advanceTimersByTimeAsync(60_000);
  expect(calls).toEqual([]);
});

test('the time limit pauses while an engine file loads', async () => {
  const { state, calls } = newRun();
  state.started();
  await vi.advanceTimersByTimeAsync(4_000);
  state.loading();
  await vi.advanceTimersByTimeAsync(60_000);
  expect(calls).toEqual([]);
  state.loaded();
  await vi.advanceTimersByTimeAsync(999);
  expect(calls).toEqual([]);
  // Waiting for a file gives a program no more time than it had left.
  await vi.advanceTimersByTimeAsync(1);
  expect(calls).toEqual(['stop']);
});

test("a command's time limit pauses while an engine file loads", async () => {
  const { state, calls } = newRun();
  state.message({ type: 'ended', exitCode: 0 });
  void state.run.command({ kind: 'kubectl', line: 'get pods' });
  state.loading();
  await vi.advanceTimersByTimeAsync(60_000);
  state.loaded();
  await vi.advanceTimersByTimeAsync(4_999);
  expect(calls).toEqual(['command 1 get pods']);
  await vi.advanceTimersByTimeAsync(1);
  expect(calls).toEqual(['command 1 get pods', 'stop']);
});

test("a plugin's errors and timeouts point to the line that names it", async () => {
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

test('the timeout message gives the limit in seconds', async () => {
  const { state, messages } = newRun();
  state.started();
  await vi.advanceTimersByTimeAsync(5_000);
  state.stopped('waiting');
  expect(messages).toMatchObject([
    { output: { error: { message: expect.stringMatching(/^Stopped after 5 s:/) } } },
  ]);
});

test('commands run one at a time', async () => {
  const { state, calls } = newRun();
  state.message({ type: 'ended', exitCode: 0 });
  state.run.command({ kind: 'kubectl', line: 'first' });
  state.run.command({ kind: 'kubectl', line: 'second' });
  await vi.advanceTimersByTimeAsync(1);
  expect(calls).toEqual(['command 1 first']);
  state.message({ type: 'command-result', id: 1, result: { stdout: '', stderr: '', exitCode: 0 } });
  await vi.advanceTimersByTimeAsync(1);
  expect(calls).toEqual(['command 1 first', 'command 2 second']);
});

const progress = (streams: boolean) => ({ now: 1 as Micros, streams, stdout: '', stderr: '' });

test('a command that reports progress runs past the time limit, until its progress handler interrupts it', async () => {
  const { state, calls } = newRun();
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
  expect(calls).toEqual([
    'command 1 get pods -w',
    'command 1 go on',
    'command 1 go on',
    'command 1 interrupt',
  ]);
  // Once the command stops reporting progress, the time limit applies again.
  await vi.advanceTimersByTimeAsync(5_000);
  expect(calls.at(-1)).toBe('stop');
  state.stopped('looping');
  expect((await answer).exitCode).toBe(124);
});

test('without a progress handler, a streaming command is interrupted, but a slow one continues', async () => {
  const { state, calls } = newRun();
  state.message({ type: 'ended', exitCode: 0 });
  void state.run.command({ kind: 'kubectl', line: 'get pods -w' });
  await vi.advanceTimersByTimeAsync(1);
  for (const streams of [false, true]) {
    state.message({ type: 'command-progress', id: 1, progress: progress(streams) });
    await vi.advanceTimersByTimeAsync(1);
  }
  expect(calls.slice(1)).toEqual(['command 1 go on', 'command 1 interrupt']);
});

test('tab completion waits for the running command to finish', async () => {
  const { state, calls } = newRun();
  state.message({ type: 'ended', exitCode: 0 });
  const completions = { from: 4, candidates: [{ text: 'pods' }] };
  const asked = state.run.complete('get p', []);
  await vi.advanceTimersByTimeAsync(1);
  state.message({ type: 'completions', id: 1, completions });
  expect(await asked).toEqual(completions);
  void state.run.command({ kind: 'kubectl', line: 'get pods' });
  await vi.advanceTimersByTimeAsync(1);
  const later = state.run.complete('get p', []);
  await vi.advanceTimersByTimeAsync(1);
  expect(calls).toEqual(['command 1 get p', 'command 2 get pods']);
  state.message({ type: 'command-result', id: 2, result: { stdout: '', stderr: '', exitCode: 0 } });
  await vi.advanceTimersByTimeAsync(1);
  expect(calls.at(-1)).toBe('command 3 get p');
  state.message({ type: 'completions', id: 3, completions });
  expect(await later).toEqual(completions);
});

/**
 * Feeds terminal output to the page's parser, one character at a time. Returns the messages and other text.
 */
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

test('a message from Node.js is parsed despite line wraps, escape sequences and other terminal output', () => {
  const line = lineFromNode(exited);
  expect(line).toMatch(/^\n[ -~]*\n$/);
  const broken = line.replace(/.{20}/g, '$&\u001b[0K\r\n');
  expect(readByPage(`hello\r\n${broken}> ${line}`)).toEqual({
    received: [exited, exited],
    others: ['hello', '> '],
  });
});

test("the terminal's echo of the page's input is ignored, even in the middle of a message", () => {
  const [echo, line] = [lineToNode({ type: 'ping', run: 1 }), lineFromNode(exited)];
  expect(readByPage(echo + line.slice(0, 30) + echo + line.slice(30))).toEqual({
    received: [exited],
    others: [],
  });
});

test("a damaged message doesn't affect the next one", () => {
  const line = lineFromNode(exited);
  expect(readByPage(line.replace('"run"', '') + line)).toEqual({
    received: [exited],
    others: ['The terminal has damaged a message.'],
  });
});

test('each checkpoint restarts the time limit, but only 100 times', async () => {
  const { state, calls } = newRun();
  state.started();
  for (let day = 0; day <= 100; day++) {
    await vi.advanceTimersByTimeAsync(4_000);
    state.message({ type: 'checkpoint' });
  }
  expect(calls).toEqual([]);
  await vi.advanceTimersByTimeAsync(1_000);
  expect(calls).toEqual(['stop']);
});
