// @module-tag slow
/**
 * Tests that a scheduler comparison detects the effect of a rule (the reader's plugin or configuration),
 * ignores noise, and reports what it couldn't test. A "figure" is a metric, such as the nodes in use.
 */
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
import { toYaml } from '../../../src/api/encoding/yaml.ts';
import { describeFinding } from '../../../src/workbench/comparison/finding.ts';
import { buildClusterYaml } from '../../../src/workbench/comparison/from-export.ts';
import { findExtraMetrics } from '../../../src/workbench/comparison/more-figures.ts';
import { analyzeComparison, isChange } from '../../../src/workbench/comparison/result.ts';
import { remarksOf } from '../../../src/workbench/comparison/summary.ts';
import { fewUnlessSoak } from '../../soak.ts';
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
const pasted = (await buildClusterYaml([toYaml({ apiVersion: 'v1', items: objects, kind: 'List' })])).yaml;

beforeEach(() => {
  vi.spyOn(host, 'note').mockImplementation(() => {});
  vi.spyOn(host, 'readerError').mockImplementation(() => {});
});
afterEach(() => void vi.restoreAllMocks());

async function compareAndSummarize(options: Partial<ComparisonOptions>) {
  const comparison = await compareSchedulers({ cluster: fileOf(objects), days: 14, ...options });
  const result = analyzeComparison(comparison);
  const changes = result.rows.filter(isChange).map(({ name, verdict }) => `${name} ${verdict}`);
  return {
    ...result,
    changes,
    headline: describeFinding(comparison),
    remarks: remarksOf(comparison, result),
  };
}

const withPlugin = (plugin: Omit<AnyPlugin, 'name'>, weight = 9): Partial<ComparisonOptions> => ({
  scheduler: { plugins: [{ plugin: { name: 'Mine', ...plugin }, weight }] },
});

test.for<[string, (pod: ReadonlyPod) => boolean]>([
  ['StatefulSet Pods', ({ metadata }) => metadata.ownerReferences?.[0]?.kind === 'StatefulSet'],
  ['Pods of priority gold', ({ spec }) => spec.priorityClassName === 'gold'],
])('the result reports that a plugin packs %s onto one node', async ([group, isMember]) => {
  const { changes, headline } = await compareAndSummarize(
    withPlugin({ score: (pod, { pods }) => (isMember(pod) && pods.some(isMember) ? 100 : 0) }),
  );
  expect(changes.toSorted()).toEqual(
    expect.arrayContaining([`most ${group} on one node rises`, `nodes with ${group} falls`]),
  );
  expect(headline).toMatch(RegExp(`^Nodes with ${group} fall from 3(\\.\\d)? to 1 on average\\.$`));
});

test('findExtraMetrics finds the fullest node by percentage, and returns the two largest changes', () => {
  const nodes = [10, 100].map((size) => ({
    status: { allocatable: { 'x.io/gpu': size, memory: 100, cpu: 1 } },
  }));
  const pods = [0, 1].map(() => ({ requests: { 'x.io/gpu': 4, memory: 30, cpu: 100 } }));
  const figuresAfter = (days: number) => {
    const day = { without: { places: [0, 1] }, with: { places: [1, 1] } };
    return findExtraMetrics({ nodes, pods, days: Array(days).fill(day) } as unknown as Comparison);
  };
  expect(figuresAfter(30).map((each) => [each.name, each.without[0], each.with[0]])).toEqual([
    ['x.io/gpu on the fullest node', 40, 8],
    ['memory on the fullest node', 30, 60],
  ]);
  // A change in one figure is significant after eight days, but with three candidates it takes ten.
  expect([9, 10].map((days) => figuresAfter(days).length)).toEqual([0, 2]);
});

test.for(fewUnlessSoak([1, 2, 3, 4], 2))(
  'a plugin with random scores causes no significant change (seed %i)',
  async (seed) => {
    const score = ({ metadata }: ReadonlyPod, { name, pods }: NodeInfo): number =>
      [...`${metadata.name}${name}${pods.length}`].reduce(
        (hash, letter) => Math.imul(hash ^ letter.charCodeAt(0), 2654435761) >>> 3,
        seed,
      ) % 2;
    expect(await compareAndSummarize({ ...withPlugin({ score }, 1), days: 30 })).toMatchObject({
      headline: 'None of our metrics changed by more than chance.',
      changes: [],
    });
  },
);

test('the result counts preempted Pods even if they’re replaced, and says on how many days', async () => {
  const config = `${HEAD}profiles: [{ plugins: { postFilter: { disabled: [{ name: '*' }] } } }]`;
  const big = pod('big', { priority: 9, containers: containers(4) });
  const cluster = fileOf([node('a1'), node('a2'), big, ...replicas('web', 2, 'ReplicaSet')]);
  const often = await compareAndSummarize({ cluster, scheduler: { config }, days: 40 });
  expect(often.changes).toEqual(
    expect.arrayContaining(['Pods that don’t fit worse', 'preempted Pods falls']),
  );
  expect(often.rows[0]?.without).toEqual(Array(40).fill(0));
  expect((await compareAndSummarize({ cluster, scheduler: { config }, days: 7 })).headline).toMatch(
    /^Pods are preempted on [1-7] of 7 days without your rule, and on none with it\./,
  );
  expect((await compareAndSummarize({ scheduler: { config }, days: 1 })).headline).toMatch(
    /^Preemption couldn’t be tested/,
  );
});

type PodPredicate = (pod: ReadonlyPod) => unknown;
const refusing = (isBad: PodPredicate): Partial<ComparisonOptions> =>
  withPlugin({ filter: (_, { pods }) => (pods.some(isBad) ? Status.unschedulable('no') : undefined) });

test.for<[string, PodPredicate]>([
  ['phase', ({ status }) => status?.phase !== 'Running'],
  ['conditions', ({ status }) => status?.conditions?.some(({ type }) => type === 'Ready')],
  ['conditions', ({ status }) => (status as { conditions: [] }).conditions.length],
  ['containerStatuses', (pod) => podRequests(pod) && pod.status?.containerStatuses?.length],
  ['startTime', ({ status }) => status?.startTime],
])(
  'a plugin that reads a Pod’s %s is reported as untested, with no verdicts (%#)',
  async ([field, isBad]) => {
    for (const cluster of [pasted, fileOf(objects)]) {
      const { headline, rows, remarks } = await compareAndSummarize({ ...refusing(isBad), cluster, days: 1 });
      expect(headline).toBe(
        `Your rule couldn’t be tested, because it reads a Pod’s ${field}, and a day’s Pods never start.`,
      );
      expect(new Set(rows.map(({ verdict }) => verdict))).toEqual(new Set(['not tested']));
      expect(remarks).toEqual([expect.stringContaining('test cluster')]);
    }
  },
);

test('reading a Pod’s startTime through state.handle is detected, even in a plugin from a factory', async () => {
  const score = (_pod: ReadonlyPod, _node: NodeInfo, state: CycleState): number => {
    state.write('Yours', state.podRequests);
    return Number(state.handle.nodes().some(({ pods }) => pods.some(({ status }) => status?.startTime)));
  };
  for (const plugin of [
    { name: 'Yours', score },
    { name: 'Yours', create: () => ({ score }) },
  ]) {
    const { headline } = await compareAndSummarize({
      scheduler: { plugins: [{ plugin }] },
      cluster: pasted,
      days: 1,
    });
    expect(headline).toContain('it reads a Pod’s startTime');
  }
});

test('serializing a Pod, or reading its requests or QoS class, doesn’t mark a plugin as untested', async () => {
  const classes = new Set<unknown>();
  const reads: PodPredicate = (pod) => {
    classes.add(pod.status?.qosClass);
    return void [JSON.stringify(pod), { ...pod.status }, podRequests(pod)];
  };
  expect((await compareAndSummarize({ ...refusing(reads), cluster: pasted, days: 1 })).untested).toEqual([]);
  expect([...classes]).toEqual(['Burstable']);
});

test('a custom metric that reads a Pod’s phase is untested, but the plugin is still evaluated', async () => {
  const running = (nodes: NodeInfo[]): number =>
    nodes.flatMap(({ pods }) => pods).filter(({ status }) => status?.phase === 'Running').length;
  const { headline, rows } = await compareAndSummarize({
    ...withPlugin({ score: (_, { name }) => (name === 'a1' ? 100 : 0) }),
    figures: { running, nodes: (nodes) => nodes.length },
  });
  expect(headline).toMatch(/^Frees 3 of 4 nodes\..* Your metric couldn’t be counted: it reads a Pod’s phase/);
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
])(
  'a filter that depends on a field removed from the export gets the advice: %s',
  async ([advice, read, place, added]) => {
    const rule = withPlugin({
      filter: (pod, node) => (read(pod, node) ? undefined : Status.unschedulable('no')),
    });
    expect(await compareAndSummarize({ ...rule, cluster: pasted, days: 8 })).toMatchObject({
      outcome: 'untested',
      changes: [],
      remarks: [expect.stringContaining(advice)],
    });
    expect(
      (await compareAndSummarize({ ...rule, cluster: pasted.replace(place, added), days: 1 })).untested,
    ).toEqual([]);
  },
);

test('the headline has the custom metric and its downside, and omits automatically found metrics', async () => {
  const rule = withPlugin({
    filter: (_, { pods }) => (pods.length > 2 ? Status.unschedulable('full') : undefined),
  });
  const { headline, changes } = await compareAndSummarize({
    ...rule,
    figures: { Pods: (nodes) => nodes.flatMap(({ pods }) => pods).length },
  });
  expect(headline).toMatch(/^“Pods” falls from 16 to 12, and [^.]* a node\.$/);
  expect(changes).toEqual(['Pods that don’t fit worse', 'Pods falls']);
  const packed = await compareAndSummarize(withPlugin({ score: (_, { name }) => (name === 'a1' ? 100 : 0) }));
  expect(packed.changes.length).toBeGreaterThan(1);
  expect(packed.headline).toBe('Frees 3 of 4 nodes.');
});

test.for([
  [0, 'with the default scheduler.'],
  [100, 'with your plugin, and also on 2 without.'],
] as const)(
  'a Pod that never fits isn’t blamed on a plugin that gives %i points',
  async ([points, remark]) => {
    const cluster = fileOf([...objects, pod('big', { containers: containers(99) })]);
    const { remarks } = await compareAndSummarize({
      ...withPlugin({ score: (_, { name }) => (name === 'a1' ? points : 0) }),
      cluster,
      days: 2,
    });
    expect(remarks).toEqual([expect.stringContaining(`big lacks a node on 2 of 2 days ${remark}`)]);
  },
);

test('plugin state that only affects the first day gets a warning, even for a pasted cluster', async () => {
  for (const cluster of [pasted, fileOf(objects)]) {
    let left = 8;
    const rule = withPlugin({ score: (_, { name }) => (name === 'a1' && left-- > 0 ? 100 : 0) });
    const { headline, remarks } = await compareAndSummarize({ ...rule, cluster, days: 1 });
    expect(headline).toMatch(/^After 1 day/);
    expect(remarks).toEqual([
      'We ran day 1 twice, and its Pods went to different nodes, so these metrics may be skewed.',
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
])('for a plugin with no effect, a remark says that it read %s', async ([remark, read]) => {
  const idle = await compareAndSummarize({
    ...withPlugin({ score: (...args) => (read(...args) ? 100 : 0) }),
    days: 1,
  });
  expect(idle).toMatchObject({ outcome: 'unmoved', remarks: [`Your plugin read ${remark}.`] });
  const working = withPlugin({ score: (...args) => (read(...args) || args[1].name === 'a1' ? 100 : 0) });
  expect((await compareAndSummarize({ ...working, days: 1 })).remarks).toEqual([]);
});

test('a field isn’t reported as absent if any object has it', async () => {
  const rule = refusing(({ spec, metadata }) => void [spec.priorityClassName, metadata.creationTimestamp]);
  expect((await compareAndSummarize({ ...rule, days: 1 })).remarks).toEqual([]);
});

test('the metric “most Pods on one node” includes DaemonSet Pods', () => {
  const pods = [false, false, true].map((isFixed) => ({ isFixed, priorityClass: '0' }));
  const days = Array(30).fill({ without: { places: [0, 1, 1] }, with: { places: [1, 1, 1] } });
  const figures = findExtraMetrics({ nodes: [{}, {}], pods, days } as unknown as Comparison);
  expect(figures.map((each) => [each.name, each.without[0], each.with[0]])).toEqual([
    ['most Pods on one node', 2, 3],
  ]);
});
