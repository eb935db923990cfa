import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { type CellRuntime, exitCodes } from '../../../src/runtime/protocol.ts';
import { createRunState, type RunState } from '../../../src/runtime/run/run-state.ts';
import { withFallback } from '../../../src/runtime/webcontainer/with-fallback.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const behaviors = {
  works: (state) => state.message({ type: 'ended', exitCode: 0 }),
  throws: (state) => state.message({ type: 'ended', exitCode: 1 }),
  dies: (state) => state.failed({ name: 'WebContainerError', message: 'Gone.' }),
  'uses Node.js': (state) => state.failed({ name: 'UsesNode', message: '' }),
  hangs: () => {},
  simulates(state) {
    setInterval(() => state.message({ type: 'clock', now: 1, events: 1 }), 200);
    setTimeout(() => state.message({ type: 'ended', exitCode: 0 }), 4_500);
  },
} satisfies Record<string, (state: RunState) => void>;
type Behavior = keyof typeof behaviors;

let lastState: RunState;

/** Creates a fake runtime whose programs print its `kind`, and then follow `behavior`. */
const runtimeThat = (kind: CellRuntime['kind'], behavior: Behavior) =>
  ({
    kind,
    run(program, options) {
      const state = createRunState(program, options, { command() {}, stop() {}, end() {} });
      lastState = state;
      setTimeout(() => {
        state.started();
        state.message({ type: 'output', output: { kind: 'log', level: 'log', text: kind } });
        behaviors[behavior](state);
      });
      return state.run;
    },
  }) as CellRuntime;

function start(container: Behavior, sandbox: Behavior) {
  const health = new AbortController();
  const printed: string[] = [];
  const run = withFallback(
    runtimeThat('webcontainer', container),
    runtimeThat('sandbox', sandbox),
    health,
  ).run(
    { files: { 'a.ts': '' }, entry: 'a.ts' },
    {
      timeoutMs: 5_000,
      onMessage: (message) =>
        message.type === 'output' &&
        printed.push(message.output.kind === 'error' ? message.output.error.name : message.output.text),
    },
  );
  return { run, printed, health };
}

test.each<[Behavior, Behavior, string[], number, boolean]>([
  ['works', 'works', ['webcontainer'], 0, false],
  ['simulates', 'works', ['webcontainer'], 0, false],
  ['dies', 'works', ['sandbox'], 0, true],
  ['dies', 'throws', ['sandbox'], 1, true],
  ['hangs', 'works', ['sandbox'], 0, false],
  ['throws', 'works', ['sandbox'], 0, true],
  ['uses Node.js', 'works', ['sandbox'], 0, false],
  ['throws', 'throws', ['sandbox'], 1, false],
  ['hangs', 'hangs', ['sandbox', 'TimedOut'], 124, false],
])(
  'a run that %s in the container, and %s in the sandbox, prints %j',
  async (container, sandbox, output, exitCode, hasFailed) => {
    const { run, printed, health } = start(container, sandbox);
    await vi.advanceTimersByTimeAsync(20_000);
    expect([printed, run.ranIn, await run.exit, health.signal.aborted]).toEqual([
      output,
      output[0],
      exitCode,
      hasFailed,
    ]);
  },
);

test('the container is only disabled after three consecutive runs that hang', async () => {
  const health = new AbortController();
  let behavior: Behavior;
  const container = {
    kind: 'webcontainer',
    run: (...args) => runtimeThat('webcontainer', behavior).run(...args),
  } as CellRuntime;
  const runtime = withFallback(container, runtimeThat('sandbox', 'works'), health);
  const seen = [];
  for (behavior of ['hangs', 'hangs', 'works', 'hangs', 'hangs', 'hangs'] as const) {
    const run = runtime.run({ files: { 'a.ts': '' }, entry: 'a.ts' }, { timeoutMs: 5_000, onMessage() {} });
    await vi.advanceTimersByTimeAsync(20_000);
    seen.push(health.signal.aborted ? 'off' : run.ranIn);
  }
  expect(seen).toEqual(['sandbox', 'sandbox', 'webcontainer', 'sandbox', 'sandbox', 'off']);
});

test('stopping a run keeps its output, and doesn’t retry it in the sandbox', async () => {
  const { run, printed, health } = start('hangs', 'works');
  await vi.advanceTimersByTimeAsync(10);
  run.kill();
  await vi.advanceTimersByTimeAsync(20_000);
  expect([printed, await run.exit, health.signal.aborted]).toEqual([
    ['webcontainer'],
    exitCodes.killed,
    false,
  ]);
});

test('an internal WebContainer error immediately moves the run to the sandbox', async () => {
  const { run, printed, health } = start('hangs', 'works');
  health.abort();
  await vi.advanceTimersByTimeAsync(10);
  expect([printed, await run.exit]).toEqual([['sandbox'], 0]);
});

test('a container is disabled after 3 s of silence during a command, but not while it’s idle', async () => {
  const { run, health } = start('works', 'works');
  await vi.advanceTimersByTimeAsync(20_000);
  const result = run.command({ kind: 'kubectl', line: 'get pods' });
  await vi.advanceTimersByTimeAsync(2_999);
  expect(health.signal.aborted).toBe(false);
  await vi.advanceTimersByTimeAsync(1);
  expect([health.signal.aborted, (await result).exitCode, run.isOutOfTime]).toEqual([true, 143, undefined]);
});

test('a command that’s stuck in the reader’s hook times out without disabling the container', async () => {
  const { run, health } = start('works', 'works');
  const result = run.command({ kind: 'kubectl', line: 'run web --image nginx' });
  await vi.advanceTimersByTimeAsync(10);
  lastState.message({ type: 'entering', name: 'MyHook' });
  await vi.advanceTimersByTimeAsync(6_000);
  expect([health.signal.aborted, (await result).exitCode, run.isOutOfTime]).toEqual([false, 124, true]);
});
