/** A comparison finds what a rule is about, finds nothing in noise, and says what it couldn't test. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import {
  type AnyPlugin,
  type Comparison,
  type ComparisonOptions,
  type CycleState,
  compareSchedulers,
  host,
  type NodeInfo,
  podRequests,
  type ReadonlyPod,
  Status,
} from '#engine';
import { toYaml } from '../../../../src/engine/api/encoding/yaml.ts';
import { findingOf } from '../../../../src/engine/workbench/comparison/finding.ts';
import { clusterYamlOf } from '../../../../src/engine/workbench/comparison/from-export.ts';
import { moreFiguresOf } from '../../../../src/engine/workbench/comparison/more-figures.ts';
import { isChange, resultOf } from '../../../../src/engine/workbench/comparison/result.ts';
import { remarksOf } from '../../../../src/engine/workbench/comparison/summary.ts';
import { fewUnlessSoak } from '../../../soak.ts';
import { containers, fileOf, node, ownedBy, pod } from './objects.ts';

const HEAD = 'apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n';
const replicas = (app: string, count: number, kind: string, spec = {}): object[] =>
  Array.from({ length: count }, (_, at) =>
    pod(`${app}-${at}`, { containers: containers(0.25), ...spec }, ownedBy(kind, app)),
  );
const objects = [
  ...['a1', 'a2', 'a3', 'a4'].map((name) => node(name)),
  ...replicas('db', 4, 'StatefulSet'),
  ...replicas('web', 8, 'ReplicaSet'),
  ...replicas('pay', 4, 'ReplicaSet', { priorityClassName: 'gold' }),
];
const pasted = (await clusterYamlOf([toYaml({ apiVersion: 'v1', items: objects, kind: 'List' })])).yaml;

beforeEach(() => {
  vi.spyOn(host, 'note').mockImplementation(() => {});
  vi.spyOn(host, 'readerError').mockImplementation(() => {});
});
afterEach(() => void vi.restoreAllMocks());

async function answer(options: Partial<ComparisonOptions>) {
  const comparison = await compareSchedulers({ cluster: fileOf(objects), days: 14, ...options });
  const result = resultOf(comparison);
  const changes = result.rows.filter(isChange).map(({ name, verdict }) => `${name} ${verdict}`);
  return { ...result, changes, headline: findingOf(comparison), remarks: remarksOf(comparison, result) };
}

const using = (plugin: Omit<AnyPlugin, 'name'>, weight = 9): Partial<ComparisonOptions> => ({
  scheduler: { plugins: [{ plugin: { name: 'Mine', ...plugin }, weight }] },
});

test.for<[string, (pod: ReadonlyPod) => boolean]>([
  ['StatefulSet Pods', ({ metadata }) => metadata.ownerReferences?.[0]?.kind === 'StatefulSet'],
  ['Pods of priority gold', ({ spec }) => spec.priorityClassName === 'gold'],
])('a rule that gathers %s is told that it does', async ([group, isMember]) => {
  const { changes, headline } = await answer(
    using({ score: (pod, { pods }) => (isMember(pod) && pods.some(isMember) ? 100 : 0) }),
  );
  expect(changes.toSorted()).toEqual(
    expect.arrayContaining([`most ${group} on one node rises`, `nodes with ${group} falls`]),
  );
  expect(headline).toMatch(RegExp(`^Nodes with ${group} fall from 3(\\.\\d)? to 1 on average\\.$`));
});

test('the fullest node is the one with the largest share, and only the two largest changes are named', () => {
  const nodes = [10, 100].map((size) => ({
    status: { allocatable: { 'x.io/gpu': size, memory: 100, cpu: 1 } },
  }));
  const pods = [0, 1].map(() => ({ requests: { 'x.io/gpu': 4, memory: 30, cpu: 100 } }));
  const found = (days: number) => {
    const day = { without: { places: [0, 1] }, with: { places: [1, 1] } };
    return moreFiguresOf({ nodes, pods, days: Array(days).fill(day) } as unknown as Comparison);
  };
  expect(found(30).map((each) => [each.name, each.without[0], each.with[0]])).toEqual([
    ['x.io/gpu on the fullest node', 40, 8],
    ['memory on the fullest node', 30, 60],
  ]);
  // Eight days are enough for one figure, and three figures take ten.
  expect([9, 10].map((days) => found(days).length)).toEqual([0, 2]);
});

test.for(fewUnlessSoak([1, 2, 3, 4], 2))(
  'a rule that only adds noise gets no finding (seed %i)',
  { tags: ['slow'] },
  async (seed) => {
    const score = ({ metadata }: ReadonlyPod, { name, pods }: NodeInfo): number =>
      [...`${metadata.name}${name}${pods.length}`].reduce(
        (hash, letter) => Math.imul(hash ^ letter.charCodeAt(0), 2654435761) >>> 3,
        seed,
      ) % 2;
    expect(await answer({ ...using({ score }, 1), days: 30 })).toMatchObject({
      headline: 'None of our figures changed by more than chance.',
      changes: [],
    });
  },
);

test('preempted Pods count even if they come back, and a rule about preemption hears how often it happened', async () => {
  const config = `${HEAD}profiles: [{ plugins: { postFilter: { disabled: [{ name: '*' }] } } }]`;
  const big = pod('big', { priority: 9, containers: containers(4) });
  const cluster = fileOf([node('a1'), node('a2'), big, ...replicas('web', 2, 'ReplicaSet')]);
  const often = await answer({ cluster, scheduler: { config }, days: 40 });
  expect(often.changes).toEqual(
    expect.arrayContaining(['Pods that don’t fit worse', 'preempted Pods falls']),
  );
  expect(often.rows[0]?.without).toEqual(Array(40).fill(0));
  expect((await answer({ cluster, scheduler: { config }, days: 7 })).headline).toMatch(
    /^Pods are preempted on [1-7] of 7 days without your rule, and on none with it\./,
  );
  expect((await answer({ scheduler: { config }, days: 1 })).headline).toMatch(
    /^Preemption couldn’t be tested/,
  );
});

type Test = (pod: ReadonlyPod) => unknown;
const refusing = (isBad: Test): Partial<ComparisonOptions> =>
  using({ filter: (_, { pods }) => (pods.some(isBad) ? Status.unschedulable('no') : undefined) });

test.for<[string, Test]>([
  ['phase', ({ status }) => status?.phase !== 'Running'],
  ['conditions', ({ status }) => status?.conditions?.some(({ type }) => type === 'Ready')],
  ['conditions', ({ status }) => (status as { conditions: [] }).conditions.length],
  ['containerStatuses', (pod) => podRequests(pod) && pod.status?.containerStatuses?.length],
  ['startTime', ({ status }) => status?.startTime],
])('a rule that reads a Pod’s %s couldn’t be tested, and no row judges it (%#)', async ([field, isBad]) => {
  for (const cluster of [pasted, fileOf(objects)]) {
    const { headline, rows, remarks } = await answer({ ...refusing(isBad), cluster, days: 1 });
    expect(headline).toBe(
      `Your rule couldn’t be tested, because it reads a Pod’s ${field}, and a day’s Pods never start.`,
    );
    expect(new Set(rows.map(({ verdict }) => verdict))).toEqual(new Set(['not tested']));
    expect(remarks).toEqual([expect.stringContaining('test cluster')]);
  }
});

test('a read through state.handle counts too, also in a factory’s plugin', async () => {
  const score = (_pod: ReadonlyPod, _node: NodeInfo, state: CycleState): number => {
    state.write('Yours', state.podRequests);
    return Number(state.handle.nodes().some(({ pods }) => pods.some(({ status }) => status?.startTime)));
  };
  for (const plugin of [
    { name: 'Yours', score },
    { name: 'Yours', create: () => ({ score }) },
  ]) {
    const { headline } = await answer({ scheduler: { plugins: [{ plugin }] }, cluster: pasted, days: 1 });
    expect(headline).toContain('it reads a Pod’s startTime');
  }
});

test('printing a Pod, its requests and its QoS class need no Pod to start', async () => {
  const classes = new Set<unknown>();
  const reads: Test = (pod) => {
    classes.add(pod.status?.qosClass);
    return void [JSON.stringify(pod), { ...pod.status }, podRequests(pod)];
  };
  expect((await answer({ ...refusing(reads), cluster: pasted, days: 1 })).untested).toEqual([]);
  expect([...classes]).toEqual(['Burstable']);
});

test('a figure that reads the phase doesn’t count against the rule', async () => {
  const running = (nodes: NodeInfo[]): number =>
    nodes.flatMap(({ pods }) => pods).filter(({ status }) => status?.phase === 'Running').length;
  const { headline, rows } = await answer({
    ...using({ score: (_, { name }) => (name === 'a1' ? 100 : 0) }),
    figures: { running, nodes: (nodes) => nodes.length },
  });
  expect(headline).toMatch(/^Frees 3 of 4 nodes\..* Your figure couldn’t be counted: it reads a Pod’s phase/);
  expect(rows.filter(({ figure }) => figure === 'own').map(({ verdict }) => verdict)).toEqual([
    'not tested',
    'same',
  ]);
});

test.for<[string, (pod: ReadonlyPod, node: NodeInfo) => unknown, RegExp, string]>([
  [
    'Add `status.nodeInfo` to the Nodes',
    (_, { node }) => node.status?.nodeInfo?.kernelVersion,
    /^status:\n/gm,
    '$&  nodeInfo: { kernelVersion: "6.8" }\n',
  ],
  [
    'Add `metadata.annotations` to the Pods, or to their owner’s `spec.template`',
    ({ metadata }) => metadata.annotations?.['team'],
    /^ {2}template:\n {4}metadata:\n/gm,
    '$&      annotations: { team: a }\n',
  ],
])('a filter that refuses Pods for a removed field is told: %s', async ([advice, read, place, added]) => {
  const rule = using({ filter: (pod, node) => (read(pod, node) ? undefined : Status.unschedulable('no')) });
  expect(await answer({ ...rule, cluster: pasted, days: 8 })).toMatchObject({
    outcome: 'untested',
    changes: [],
    remarks: [expect.stringContaining(advice)],
  });
  expect((await answer({ ...rule, cluster: pasted.replace(place, added), days: 1 })).untested).toEqual([]);
});

test('the reader’s figure leads the headline with its cost, and a searched figure stays out', async () => {
  const rule = using({
    filter: (_, { pods }) => (pods.length > 2 ? Status.unschedulable('full') : undefined),
  });
  const { headline, changes } = await answer({
    ...rule,
    figures: { Pods: (nodes) => nodes.flatMap(({ pods }) => pods).length },
  });
  expect(headline).toMatch(/^“Pods” falls from 16 to 12, and [^.]* a node\.$/);
  expect(changes).toEqual(['Pods that don’t fit worse', 'Pods falls']);
  const packed = await answer(using({ score: (_, { name }) => (name === 'a1' ? 100 : 0) }));
  expect(packed.changes.length).toBeGreaterThan(1);
  expect(packed.headline).toBe('Frees 3 of 4 nodes.');
});

test.for([
  [0, 'with the default scheduler.'],
  [100, 'with your plugin, and also on 2 without.'],
] as const)(
  'a Pod that never fits isn’t blamed on a plugin that gives %i points',
  async ([points, words]) => {
    const cluster = fileOf([...objects, pod('big', { containers: containers(99) })]);
    const { remarks } = await answer({
      ...using({ score: (_, { name }) => (name === 'a1' ? points : 0) }),
      cluster,
      days: 2,
    });
    expect(remarks).toEqual([expect.stringContaining(`big lacks a node on 2 of 2 days ${words}`)]);
  },
);

test('state that only affects the first day gets a caveat, also for a pasted cluster', async () => {
  for (const cluster of [pasted, fileOf(objects)]) {
    let left = 8;
    const rule = using({ score: (_, { name }) => (name === 'a1' && left-- > 0 ? 100 : 0) });
    const { headline, remarks } = await answer({ ...rule, cluster, days: 1 });
    expect(headline).toMatch(/^After 1 day/);
    expect(remarks).toEqual([
      'We ran day 1 twice, and its Pods went to different nodes, so these figures may be skewed.',
    ]);
  }
});

test.for<[string, (pod: ReadonlyPod, node: NodeInfo, state: CycleState) => unknown]>([
  ['the label `team`, which no Pod has', ({ metadata }) => metadata.labels?.['team']],
  ['the annotation `a b`, which no Pod has', ({ metadata }) => metadata.annotations?.['a b']],
  ['the label `rack`, which no node has', (_, { labels }) => 'rack' in labels],
  ['`metadata.creationTimestamp`, which no node has', (_, { node }) => node.metadata.creationTimestamp],
  ['the resource `x.io/gpu`, which no node has', (_, node) => node.allocatable.scalar.get('x.io/gpu')],
  ['a request for `x.io/gpu`, which no Pod has', (_, __, state) => state.podRequests.get('x.io/gpu')],
  ['`spec.taints`, which no node has', (pod, { taints }) => podRequests(pod) && taints.length],
])('a rule without an effect is told that it read %s', async ([words, read]) => {
  const idle = await answer({ ...using({ score: (...args) => (read(...args) ? 100 : 0) }), days: 1 });
  expect(idle).toMatchObject({ outcome: 'unmoved', remarks: [`Your plugin read ${words}.`] });
  const working = using({ score: (...args) => (read(...args) || args[1].name === 'a1' ? 100 : 0) });
  expect((await answer({ ...working, days: 1 })).remarks).toEqual([]);
});

test('a field that some object has isn’t called absent', async () => {
  const rule = refusing(({ spec, metadata }) => void [spec.priorityClassName, metadata.creationTimestamp]);
  expect((await answer({ ...rule, days: 1 })).remarks).toEqual([]);
});

test('the most Pods on one node include a DaemonSet’s', () => {
  const pods = [false, false, true].map((isFixed) => ({ isFixed, priorityClass: '0' }));
  const days = Array(30).fill({ without: { places: [0, 1, 1] }, with: { places: [1, 1, 1] } });
  const found = moreFiguresOf({ nodes: [{}, {}], pods, days } as unknown as Comparison);
  expect(found.map((each) => [each.name, each.without[0], each.with[0]])).toEqual([
    ['most Pods on one node', 2, 3],
  ]);
});
