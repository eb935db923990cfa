import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { type AnyPlugin, Cluster, compareSchedulers, host } from '#engine';
import { validateCallAnswer } from '../../src/runtime/calls/received-calls.ts';
import { callLimits, Recorder } from '../../src/runtime/calls/recorder.ts';
import { buildValueTable, type TableValue, type ValueTable } from '../../src/runtime/calls/value-table.ts';
import { placeForgottenAwait } from '../../src/runtime/errors/forgotten-await.ts';
import { startCellHost } from '../../src/runtime/host/cell-host.ts';
import type { CallAnswer, CallQuestion, RunMessage } from '../../src/runtime/protocol.ts';

/**
 * Runs a program on the real engine. Returns its outputs, and `ask`, which queries its recorded plugin calls.
 */
async function run(program: () => Promise<unknown>) {
  const before = { ...host };
  const { random } = Math;
  for (const [name, value] of Object.entries({ Date, crypto, console: {} })) vi.stubGlobal(name, value);
  onTestFinished(() => {
    Object.assign(host, before);
    Object.assign(Math, { random });
    vi.unstubAllGlobals();
  });
  const posted: RunMessage[] = [];
  const cellHost = startCellHost({
    host,
    locate: () => undefined,
    post: (each) => posted.push(each),
    now: () => 0,
  });
  await cellHost.run(program);
  const ask = async (call: CallQuestion): Promise<CallAnswer> => {
    await cellHost.command(1, { kind: 'trace', from: 0, to: 0, call });
    return validateCallAnswer(JSON.parse(JSON.stringify(posted.at(-1))).answer.call);
  };
  return { ask, outputs: posted.flatMap((each) => (each.type === 'output' ? each.output : [])) };
}

const read = (table: ValueTable | undefined, path: string): TableValue | undefined =>
  path
    .split('.')
    .reduce(
      (value, name) => table?.objects[value as number]?.fields.find(([each]) => each === name)?.[1],
      table?.root,
    );

async function schedule(plugin: AnyPlugin): Promise<string> {
  const cluster = new Cluster({ scheduler: { plugins: [{ plugin }] } });
  await cluster.kubectl('run nginx --image nginx');
  await cluster.sleep('100ms');
  return JSON.stringify(cluster.trace.events);
}

test("a call's arguments are recorded before the plugin changes them, and recording doesn't affect the trace", async () => {
  const plugin: AnyPlugin = {
    name: 'Yours',
    filter: (_pod, node) => void (node.requested.ephemeralStorage += 7),
    score: (_pod, node) => (node.requested.ephemeralStorage += 7),
  };
  const unrecorded = await schedule(plugin);
  let recorded = '';
  const { ask } = await run(async () => (recorded = await schedule(plugin)));
  expect(recorded).toBe(unrecorded);
  const filter = (await ask({ index: 0 })).details;
  const score = (await ask({ index: 3 })).details;
  expect(read(filter?.given, 'node.requested.ephemeralStorage')).toBe('0');
  expect(read(score?.given, 'node.requested.ephemeralStorage')).toBe('7');
  expect(read(score?.given, 'state.podRequests.milliCpu')).toBe('0');
  expect(read(score?.given, 'state.handle.nodes')).toBe('function');
  expect(read(score?.given, 'node.usedPorts.conflicts')).toBe('function');
  expect(score?.returned?.root).toBe('14');
});

test('a recorded argument has the same fields as a spread copy of it', async () => {
  const spread: Record<string, string[]> = {};
  const filter: AnyPlugin['filter'] = (pod, node, state) => {
    for (const [path, value] of Object.entries({ pod, node, state, 'state.podRequests': state.podRequests }))
      spread[path] = Object.keys({ ...value }).filter((key) => key !== 'position');
  };
  const { ask } = await run(() => schedule({ name: 'Yours', filter }));
  const args = (await ask({ index: 0 })).details?.given;
  expect(spread['state.podRequests']).toEqual(['milliCpu', 'memory']);
  for (const [path, keys] of Object.entries(spread))
    expect(args?.objects[read(args, path) as number]?.fields.map(([name]) => name).sort()).toEqual(
      keys.sort(),
    );
});

test.each([1.5, 2000])(
  'a plugin call that returns the invalid score %d is recorded as failed',
  async (score) => {
    const { ask } = await run(() =>
      schedule({ name: 'Yours', score: (_, { name }) => (name === 'node-2' ? score : 1) }),
    );
    const failed = (await ask({})).list?.calls.filter(({ result }) => result === 'failed');
    expect(failed).toMatchObject([{ input: 'node-2', object: 'nginx' }]);
  },
);

test('overlapping calls of an async hook keep their own logs', async () => {
  const { ask } = await run(async () => {
    const review = async ({ name }: { name: string }) => {
      await cluster.sleep('1s');
      console.log(name);
      return { allowed: true };
    };
    const cluster: Cluster = new Cluster({
      admission: {
        validating: [
          { name: 'a.example.com', rules: [{ operations: ['CREATE'], resources: ['pods'] }], review },
        ],
      },
    });
    await Promise.all(['a', 'b'].map((name) => cluster.kubectl(`run ${name} --image nginx`)));
    console.log('outside');
  });
  for (const index of [0, 1]) {
    const { details } = await ask({ index });
    expect(`'${details?.logs}'`).toBe(read(details?.given, 'request.object.metadata.name'));
  }
});

test('a scheduler comparison records plugin calls per day, and truncates excess logs without an error', async () => {
  let count = 0;
  const plugin: AnyPlugin = {
    name: 'Yours',
    score(...values) {
      console.log(++count, ...values);
      return 0;
    },
  };
  const cluster = readFileSync('content/cells/workbench/score/cluster.yaml', 'utf8');
  const { ask, outputs } = await run(() =>
    compareSchedulers({ cluster, days: 4, scheduler: { plugins: [{ plugin }] } }),
  );
  expect(outputs.filter(({ kind }) => kind === 'error')).toEqual([]);
  expect(outputs.at(-1)).toHaveProperty('omitted');
  let calls = 0;
  for (const day of [1, 2, 3, 4]) {
    const length = (await ask({ day })).list?.calls.length ?? 0;
    calls += length;
    expect((await ask({ day, index: length - 1 })).details?.logs[0]).toMatch(new RegExp(`^${calls} `));
  }
});

test('plugin calls past the daily limit are counted but not recorded, unless they fail', () => {
  const recorder = new Recorder({ position: () => 0, process: () => undefined });
  recorder.setDay(1);
  for (let at = 0; at < callLimits.perDay + 10; at++)
    recorder.record(
      { callee: 'Yours', method: 'score', object: 'a', input: `${at}` },
      () => ({ at }),
      () => 0,
    );
  recorder.fail('Yours', { name: 'Error', message: 'no' });
  const { list } = recorder.answer({});
  expect(list?.omitted).toBe(9);
  expect(list?.calls.slice(callLimits.perDay)).toMatchObject([
    { input: `${callLimits.perDay + 9}`, result: 'failed' },
  ]);
});

test('buildValueTable handles a circular reference, and counts omitted fields', () => {
  const value: Record<string, unknown> = { list: [1, 2, 3] };
  value.self = value;
  const table = buildValueTable(value, 3);
  expect(read(table, 'self.self.list.0')).toBe('1');
  expect(table.objects[1]?.omitted).toBe(2);
});

test('validateCallAnswer returns an empty object for malformed input', () => {
  const details = { given: { root: 3, objects: [] }, logs: [], omittedLogs: 0 };
  expect(validateCallAnswer({ list: { calls: 1 }, details })).toEqual({});
});

test('crypto returns the same random values in every run', async () => {
  const program = async () => console.log(crypto.randomUUID(), ...crypto.getRandomValues(new Uint32Array(1)));
  const { outputs } = await run(program);
  expect(outputs).toMatchObject([{ text: expect.stringMatching(/^[\da-f-]{36} [1-9]\d+$/) }]);
  expect((await run(program)).outputs).toEqual(outputs);
});

test.each([
  ['async function main() {', '}\nmain();', 4, 'await main()'],
  ['const go = async (n) => {', '}; void go(1).catch(console.error);', 3, 'await go(…)'],
  ['names.forEach(async () => {', '});', 2, 'Nothing waits for the function'],
])(
  'placeForgottenAwait points to the caller of the function that starts with %s',
  (start, end, line, hint) => {
    const files = { 'a.ts': `${start}\nawait cluster.sleep('1s');\n${end}` };
    const error = { name: 'ForgottenAwait', message: '', file: 'a.ts', line: 2, column: 15 };
    expect(placeForgottenAwait(error, { files, entry: 'a.ts' })).toMatchObject({
      line,
      hint: expect.stringContaining(hint),
    });
  },
);

test('a log message names the call that logged it, and the call list marks calls with logs', async () => {
  const score: AnyPlugin['score'] = (_pod, { name }) => {
    if (name === 'node-2') console.log('here');
    return 0;
  };
  const { ask, outputs } = await run(async () => {
    console.log('before');
    await schedule({ name: 'Yours', score });
  });
  const [before, here] = outputs.filter((output) => output.kind === 'log');
  expect(before).toEqual({ kind: 'log', level: 'log', text: 'before' });
  expect(here?.call).toMatchObject({ method: 'score', object: 'nginx', input: 'node-2', day: 0 });
  expect((await ask({ index: here?.call?.index ?? -1 })).details?.logs).toEqual(['here']);
  const { calls = [] } = (await ask({})).list ?? {};
  expect(calls.filter(({ hasLogs }) => hasLogs).map(({ input }) => input)).toEqual(['node-2']);
});

test('the call list names the first busy day on which a call logged something', () => {
  const recorder = new Recorder({ position: () => 0, process: () => undefined });
  const label = { callee: 'Yours', method: 'score', object: 'web', input: 'node-1' };
  for (const day of [1, 2, 3]) {
    recorder.setDay(day);
    recorder.record(label, Object, () => day > 1 && recorder.log(() => 'here'));
  }
  expect(recorder.answer({ day: 1 }).list?.loggedDay).toBe(2);
});

test.each([
  [1.5, 'a score has to be a whole number.'],
  [500, 'it has to be from 0 to 100.'],
])('the error for a score of %d describes valid scores in its `expected` field', async (score, rule) => {
  const { outputs } = await run(() => schedule({ name: 'Yours', score: () => score }));
  expect(outputs.find((output) => output.kind === 'error')?.error.expected).toContain(rule);
});

test.each<[string, object, string | undefined]>([
  [
    'swapped parameters',
    { score: () => 1, normalizeScore: (pod: unknown, scores: unknown[]) => void scores.map(() => pod) },
    'Here, the scheduler calls `normalizeScore(scores, pod, state)`. So your `pod` is the scores, and your `scores` is the pod.',
  ],
  [
    'the parameters of a Go plugin',
    { filter: (_ctx: unknown, _state: unknown, _pod: unknown, node: { name: string }) => void node.name },
    'Here, the scheduler calls `filter(pod, node, state)`. So your `node` is undefined.',
  ],
  [
    'the right parameters',
    { score: (pod: { a: { b: number } }, node: unknown) => pod.a.b && node },
    undefined,
  ],
])('a TypeError in a plugin with %s gets the right hint', async (_, methods, hint) => {
  const { outputs } = await run(() => schedule({ name: 'Yours', ...methods }));
  expect(outputs.flatMap((output) => (output.kind === 'error' ? [output.error.hint] : []))).toEqual([hint]);
});

test.each([3.5, Number.NaN, 2 ** 31])('a plugin with the weight %d is refused', (weight) => {
  const plugins = [{ plugin: { name: 'Yours', score: () => 1 }, weight }];
  expect(() => new Cluster({ scheduler: { plugins } })).toThrow(
    `whole number, but it's the number ${weight}.`,
  );
});
