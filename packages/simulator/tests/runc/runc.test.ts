/**
 * Compares the system calls of `runc create` and `runc start` with a recording of the real runc. The engine
 * collapses repeated calls, so its list must be a subsequence of the recorded one. The recording's `order`
 * lists the calls that are required.
 */
import { beforeAll, describe, expect, test } from 'vitest';
import type { OciSpec } from '../../src/runc/oci-spec.ts';
import { remove } from '../../src/runc/rare-commands.ts';
import { Runc } from '../../src/runc/runc.ts';
import { Simulation } from '../../src/sim/simulation.ts';
import { Trace } from '../../src/trace/trace.ts';
import { boundPod, TestNode } from '../kubelet/node.ts';
import { loadRuncRecording, type RecordedCall } from '../kubelet/recording.ts';

const recording = loadRuncRecording();
const node = new TestNode();

beforeAll(() =>
  node.run(async () => {
    node.server.put(boundPod('nginx'));
    await node.sim.sleep('2s');
  }),
);

/** Returns the engine's system calls for a container (0 is pause, 1 is nginx), in the recording's format. */
function calls(index: number, program: 'create' | 'start'): RecordedCall[] {
  const ids = [...new Set(node.trace.ofKind('runc.called').map(({ data }) => data.container))];
  return (
    node.trace
      .ofKind('runc.syscall')
      .filter(
        ({ data }) =>
          data.container === ids[index] && (data.process === 'runc start') === (program === 'start'),
      )
      // Skip two cgroup v2 files, because the recorded machine had cgroup v1.
      .filter(({ data }) => !/memory\.(oom\.group|swap\.max)/.test(data.call))
      .map(({ data }) => ({ process: data.process, call: data.call.slice(0, data.call.indexOf('(')) }))
  );
}

describe.each([
  ['pause', 0],
  ['nginx', 1],
] as const)('%s', (name, index) => {
  const recorded = recording.containers[name];

  test.each(['create', 'start'] as const)('%s makes its calls in the recorded order', (program) => {
    let at = 0;
    for (const { process, call } of calls(index, program)) {
      const matchIndex = recorded[program].calls.findIndex(
        (entry, position) => position >= at && entry.process === process && entry.call === call,
      );
      expect(matchIndex, `${process} ${call} after call ${at} of the recording`).toBeGreaterThanOrEqual(at);
      at = matchIndex + 1;
    }
  });

  test('runc create makes every call that the recording requires', () => {
    const actual = calls(index, 'create').map(({ process, call }) => `${process} ${call}`);
    let at = 0;
    for (const { step, process, call } of recorded.order) {
      const matchIndex = actual.indexOf(`${process} ${call}`, at);
      expect(matchIndex, step).toBeGreaterThanOrEqual(at);
      at = matchIndex + 1;
    }
  });
});

test('a container execs its program only after runc start opens the FIFO', () => {
  const events = node.trace.events.filter(({ kind }) => kind.startsWith('runc.'));
  const text = events.map(
    ({ kind, data }) => `${kind} ${'call' in data ? data.call : 'operation' in data ? data.operation : ''}`,
  );
  const order = [
    'runc.syscall execve("/docker-entrypoint.sh"',
    'runc.syscall unlinkat(',
    'runc.answered start',
  ].map((start) => text.findLastIndex((line) => line.startsWith(start)));
  expect(order).toEqual([...order].sort((a, b) => a - b));
  expect(order[0]).toBeGreaterThan(text.lastIndexOf('runc.answered create'));
});

test('the app container joins the sandbox’s IPC, UTS and network namespaces', () => {
  const specs = node.trace
    .ofKind('runc.called')
    .flatMap(({ data }) =>
      data.operation === 'create'
        ? [data.spec as { linux: { namespaces: { type: string; path?: string }[] } }]
        : [],
    );
  const joined = specs.map(({ linux }) =>
    linux.namespaces.filter(({ path }) => path).map(({ type }) => type),
  );
  expect(joined).toEqual([['network'], ['ipc', 'uts', 'network']]);
});

test('a container that is deleted before its start never runs its program', async () => {
  const sim = new Simulation();
  const trace = new Trace(sim);
  const runc = new Runc(sim, trace, 'node-1');
  const spec = node.trace.ofKind('runc.called')[0]?.data.spec as OciSpec;
  await sim.call('test', async () => {
    await runc.create('abc', '/bundle', spec);
    const created = trace.ofKind('runc.syscall').length;
    await remove(runc, 'abc', '--force');
    await sim.sleep('1s');
    expect(trace.ofKind('runc.syscall').slice(created)).toEqual([]);
  });
});
