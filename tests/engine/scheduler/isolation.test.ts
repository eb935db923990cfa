/** Tests that a custom plugin can't corrupt the scheduler's data by mutating its arguments. */
import { readFileSync } from 'node:fs';
import { inspect } from 'node:util';
import { fakeApi, node, pod } from '@one-pod/simulator/internal/tests/scheduler/fake-api.ts';
import { afterEach, expect, test, vi } from 'vitest';
import {
  type AnyPlugin,
  Cluster,
  type CycleState,
  compareSchedulers,
  host,
  type NodeInfo,
  type PluginOrFactory,
  type ReadonlyPod,
  Status,
} from '#engine';
import { describeError } from '../../../src/cli/program.ts';

afterEach(() => void vi.restoreAllMocks());

type Write = (pod: ReadonlyPod, node: NodeInfo, state: CycleState) => unknown;

/** Casts away `readonly`. Readers can mutate such lists, because programs run despite type errors. */
const writable = <T>(list: readonly T[]): T[] => list as T[];
const bySize = (a: NodeInfo, b: NodeInfo): number => b.allocatable.milliCpu - a.allocatable.milliCpu;

/** Schedules four 2-CPU Pods on nodes with 2 and 5 CPUs, and returns each one's node. Only three fit. */
async function placesWith(...plugins: PluginOrFactory[]): Promise<unknown[]> {
  const names = ['a', 'b', 'c', 'd'];
  const api = fakeApi({
    nodes: [node('small', { cpu: '2' }), node('large', { cpu: '5' })],
    plugins: plugins.map((plugin) => ({ plugin, weight: 10 })),
  });
  await api.run(async () => {
    await api.scheduler.start();
    for (const name of names) {
      const waiting = pod(name, { cpu: '2' });
      const containers = [...waiting.spec.containers, { name: 'sidecar' }];
      api.put(Object.assign({}, waiting, { spec: { ...waiting.spec, containers } }));
      await api.sim.sleep('100ms');
    }
  });
  return names.map((name) => api.pod(name)?.spec.nodeName);
}

const DEFAULT_PLACES = ['large', 'large', 'small', undefined];

const mutatingPlugin = (write: Write): AnyPlugin => ({
  name: 'Yours',
  preFilter: (pod, nodes, state) => void [...nodes].map((node) => write(pod, node, state)),
  filter: (...values) => void write(...values),
});

test.each<[string, Write]>([
  ['doing nothing', () => {}],
  ['sorting nodes()', (_, __, { handle }) => writable(handle.nodes()).sort(bySize)],
  ['emptying nodes()', (_, __, { handle }) => writable(handle.nodes()).splice(0)],
  ['sorting the containers', ({ spec }) => writable(spec.containers).sort(() => -1)],
  ['sorting in other Pods', (_, { pods }) => pods.map(({ spec }) => writable(spec.containers).reverse())],
  ['removing a Pod', (_, { pods }) => pods.pop()],
  ['adding a taint', (_, { taints }) => writable(taints).push({ key: 'a', effect: 'NoSchedule' })],
  ['raising requested', (_, { requested }) => (requested.milliCpu += 1_000)],
  [
    'raising allocatable',
    (_, { name }, { handle }) => handle.node(name)?.allocatable.add(new Map([['cpu', 9_000]])),
  ],
  ['changing the position', (_, node) => (node.position = 0)],
  [
    'clearing requests',
    (_, { podInfos }) => podInfos.map(({ requests }) => (requests as Map<string, number>).clear()),
  ],
  [
    'skipping a filter',
    (_, __, state) => (state.skippedFilterPlugins as Set<string>).add('NodeResourcesFit'),
  ],
  ['writing a built-in plugin’s key', (_, __, state) => state.write('PreFilterNodeResourcesFit', {})],
  [
    'writing in a tally',
    (_, __, { handle }) =>
      handle.tally({ key: '', start: () => 0, count: (_, { requested }) => (requested.milliCpu = 0) }),
  ],
])('%s in a plugin doesn’t change where Pods go', async (_, write) => {
  expect(await placesWith(mutatingPlugin(write))).toEqual(DEFAULT_PLACES);
});

test('a handle method that a factory saves still returns copies', async () => {
  const places = await placesWith({
    name: 'Yours',
    create: (_, { nodes }) => mutatingPlugin(() => nodes().map(({ requested }) => (requested.milliCpu = 0))),
  });
  expect(places).toEqual(DEFAULT_PLACES);
});

test('a plugin’s sorting of nodes() lasts for one cycle, and other plugins don’t see it', async () => {
  const seen: string[] = [];
  const look: Write = (_, __, { handle }) => seen.push(handle.nodes()[0]?.name ?? '');
  const first =
    (write: Write): NonNullable<AnyPlugin['preFilter']> =>
    (pod, [node], state) =>
      void (node && write(pod, node, state));
  const sort: Write = (pod, node, state) => {
    look(pod, node, state);
    writable(state.handle.nodes()).sort(bySize);
    look(pod, node, state);
  };
  await placesWith({ name: 'Sorts', preFilter: first(sort) }, { name: 'Reads', preFilter: first(look) });
  expect(seen.slice(0, 6)).toEqual(['small', 'large', 'small', 'small', 'large', 'small']);
});

test('after normalizeScore sorts its list, each node keeps its score', async () => {
  const [first] = await placesWith({
    name: 'Yours',
    score: (_, { name }) => (name === 'small' ? 100 : 0),
    normalizeScore: (scores) => void scores.sort((a, b) => a.score - b.score),
  });
  expect(first).toBe('small');
});

test('a plugin can sort a Pod’s lists in a queueing hint, and after waitingPod()', async () => {
  const sorted = new Set<string>();
  const sort = (where: string, pod: ReadonlyPod | undefined): void => {
    if (writable(pod?.spec.containers ?? []).reverse().length > 0) sorted.add(where);
  };
  let first = '';
  await placesWith({
    name: 'Yours',
    eventsToRegister: () => [
      {
        resource: '*',
        actions: ['*'],
        hint(pod) {
          sort('hint', pod);
          return 'QueueSkip';
        },
      },
    ],
    filter({ metadata }, _, { handle }) {
      sort('waiting', handle.waitingPod(first)?.pod);
      return metadata.name === 'b' ? Status.unschedulable('no') : undefined;
    },
    permit({ metadata }) {
      if (first) return undefined;
      first = metadata.uid ?? '';
      return { status: new Status('Wait'), timeout: '1s' };
    },
  });
  expect([...sorted]).toEqual(['waiting', 'hint']);
});

test('a plugin that sets a node’s label gets an error that suggests changing a copy', async () => {
  const readerError = vi.spyOn(host, 'readerError').mockImplementation(() => {});
  await placesWith(mutatingPlugin((_, { labels }) => Object.assign(labels, { disk: 'ssd' })));
  expect(describeError(readerError.mock.lastCall?.[1])).toMatch(/^TypeError: .*disk.*\n.*Change a copy/);
});

test('a plugin’s arguments can be spread, cloned and printed', async () => {
  const seen: unknown[] = [];
  await placesWith(
    mutatingPlugin((pod, node, state) =>
      seen.push([
        { ...state.podRequests }.milliCpu,
        JSON.parse(JSON.stringify(state)).podRequests.milliCpu,
        structuredClone(pod).spec.containers.length,
        { ...node }.allocatable.milliCpu,
        inspect([pod, node, state], { depth: 9 }).includes('Getter'),
      ]),
    ),
  );
  expect(seen[0]).toEqual([2_000, 2_000, 2, 2_000, false]);
});

test('a plugin that’s added to a running cluster can’t modify the scheduler’s nodes', async () => {
  const cluster = new Cluster();
  await cluster.sleep('1s');
  const plugin = mutatingPlugin((_, { allocatable }) => (allocatable.allowedPodNumber = 0));
  cluster.useReaderCode({ scheduler: { plugins: [{ plugin }] } });
  await cluster.kubectl('run nginx --image nginx');
  await cluster.sleep('100ms');
  expect(cluster.pod('nginx')?.spec.nodeName).toBe('node-1');
});

test('in compareSchedulers, a plugin that sorts the nodes doesn’t change where Pods go', async () => {
  const plugin = mutatingPlugin((_, __, { handle }) => writable(handle.nodes()).sort(bySize));
  const cluster = readFileSync('content/cells/workbench/score/cluster.yaml', 'utf8');
  const { days } = await compareSchedulers({ cluster, days: 2, scheduler: { plugins: [{ plugin }] } });
  expect(days.map((day) => day.with.places)).toEqual(days.map((day) => day.without.places));
});
