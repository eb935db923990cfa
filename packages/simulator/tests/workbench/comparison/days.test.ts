/**
 * Tests the options and results of `compareSchedulers`. A "day" is one round in which all Pods are scheduled
 * from scratch, with and without the reader's plugin or configuration.
 */
import { afterEach, expect, test, vi } from 'vitest';
import {
  type AnyPlugin,
  type ComparisonOptions,
  compareSchedulers,
  host,
  type NodeInfo,
  Status,
} from '#engine';
import type { Trace } from '../../../src/trace/trace.ts';
import { Rule } from '../../../src/workbench/comparison/rule.ts';
import { containers, fileOf, node, ownedBy, pod } from './objects.ts';

const small = [node('a1'), node('a2'), pod('web')];
const compare = (options: Partial<ComparisonOptions>, objects: readonly object[] = small) =>
  compareSchedulers({ cluster: fileOf(objects), days: 1, ...options });
const withPlugin = (plugin: Partial<AnyPlugin>) => ({ plugins: [{ plugin: { name: 'Mine', ...plugin } }] });

const { files, traceCreated, note } = host;
afterEach(() => void Object.assign(host, { files, traceCreated, note }));

test.for([0, 1.5, 101])('compareSchedulers rejects days: %d', async (days) => {
  await expect(compare({ days })).rejects.toThrow('a whole number from 1 to 100');
});

test('a plugin that fails stops the comparison on that day', async () => {
  let calls = 0;
  const score = () => (++calls > 4 ? 101 : 0);
  const { days, repeats } = await compare({ days: 100, scheduler: withPlugin({ score }) });
  expect(days.map((day) => day.with.error)).toEqual([
    undefined,
    undefined,
    expect.stringContaining('invalid score'),
  ]);
  expect(repeats).toBeUndefined();
});

test('a comparison traces its start, each day with its scheduling attempts, and its end', async () => {
  let trace: Trace | undefined;
  host.traceCreated = (created) => void (trace = created);
  const objects = [node('a1'), pod('web', { nodeSelector: { 'kubernetes.io/os': 'linux' } })];
  const { days, pods, digest } = await compare({ days: 2 }, objects);
  expect(pods).toMatchObject([
    { requests: { cpu: 1000 }, nodeSelector: { 'kubernetes.io/os': 'linux' }, isFixed: false },
  ]);
  const attempts = expect.stringContaining('"kind":"nodes.filtered"');
  expect(trace?.events).toMatchObject([
    { kind: 'comparison.started', data: { pods, digest, plannedDays: 2 } },
    ...days.map((day) => ({ kind: 'comparison.day', data: { ...day, attempts } })),
    { kind: 'comparison.ended', data: { repeats: true } },
  ]);
});

test('a custom metric in `figures` gets the nodes with their Pods, and must return a number', async () => {
  const objects = [node('a1'), pod('web'), pod('big', { containers: containers(9) })];
  const placed = ([first]: NodeInfo[]) =>
    first?.pods.filter(({ spec }) => spec.nodeName === 'a1').length ?? 0;
  const { days } = await compare({ figures: { placed } }, objects);
  expect(days[0]?.with.figures.own).toEqual({ placed: 1 });
  await expect(compare({ figures: { mine: () => Number.NaN } })).rejects.toThrow('"mine" returned NaN');
});

test('skipped kinds and a chosen profile get a note', async () => {
  host.note = vi.fn();
  await compare({ profile: 'default-scheduler' }, [...small, { kind: 'Secret' }]);
  expect(vi.mocked(host.note).mock.calls).toEqual([
    [expect.stringContaining('leaves out these kinds: Secret')],
    [expect.stringContaining('profile default-scheduler')],
  ]);
});

test('with an interval of 0s, all Pods are in the queue at once, so priority decides', async () => {
  const nonPreemptingPod = (name: string, priority: number) =>
    pod(name, { priority, preemptionPolicy: 'Never', containers: containers(3) });
  const placesWith = async (interval: '0s' | '1s') => {
    const { days } = await compare({ interval, days: 4 }, [
      node('a1'),
      nonPreemptingPod('low', 1),
      nonPreemptingPod('high', 2),
    ]);
    return new Set(days.map((day) => day.with.places.join()));
  };
  expect(await placesWith('0s')).toEqual(new Set(['pending,0']));
  expect(await placesWith('1s')).toEqual(new Set(['pending,0', '0,pending']));
});

test.for<[string, object, string, RegExp]>([
  ['a bare Pod is gone', {}, 'pending', /preempted/],
  ['a DaemonSet’s Pod is gone', ownedBy('DaemonSet', 'low'), 'pending', /preempted/],
  ['a ReplicaSet’s Pod is replaced on another node', ownedBy('ReplicaSet', 'low'), '1', /^$/],
])('after preemption, %s', async ([, metadata, place, reason]) => {
  const { days } = await compare({ days: 8 }, [
    node('a1'),
    node('b1', { taints: [{ key: 'spare', effect: 'PreferNoSchedule' }] }),
    pod('low', { nodeName: 'a1', containers: containers(3) }, metadata),
    pod('high', { priority: 9, containers: containers(3), nodeSelector: { 'kubernetes.io/hostname': 'a1' } }),
  ]);
  const day = days.find(({ order }) => order.at(-1) === 1)?.with;
  expect(day?.places.join()).toBe(`${place},0`);
  expect(day?.unplaced?.map((each) => each.reason).join()).toMatch(reason);
});

test('unscheduled Pods are grouped by reason', async () => {
  const big = { containers: containers(9) };
  const { days } = await compare({}, [...small, pod('ml-1', big), pod('ml-2', big)]);
  expect(days[0]?.with.unplaced).toEqual([
    { reason: expect.stringContaining('Insufficient cpu'), pods: [1, 2] },
  ]);
});

test('a Pod that only fits after another Pod’s retry gets a node', async () => {
  const podWithAffinity = (name: string, app: string) => {
    const term = {
      labelSelector: { matchLabels: { app } },
      namespaceSelector: {},
      topologyKey: 'kubernetes.io/hostname',
    };
    const affinity = { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } };
    return pod(name, { affinity }, { namespace: name });
  };
  const { days } = await compare({ days: 6 }, [
    node('a1'),
    pod('a'),
    podWithAffinity('b', 'a'),
    podWithAffinity('c', 'b'),
    podWithAffinity('d', 'c'),
  ]);
  expect(days.map((day) => day.with.figures.pending)).toEqual([0, 0, 0, 0, 0, 0]);
});

test.for<[string, Partial<AnyPlugin>, boolean]>([
  ['lets every node through', { filter: () => undefined }, false],
  ['gives equal scores', { score: () => 7 }, false],
  [
    'refuses a node',
    { filter: (_, { name }) => (name === 'a1' ? Status.unresolvable('no') : undefined) },
    true,
  ],
  ['prefers a node', { score: (_, { name }) => (name === 'a1' ? 9 : 0) }, true],
  ['has a hook that the trace doesn’t show', { preEnqueue: () => undefined }, true],
  ['replaces a built-in plugin', { name: 'ImageLocality', score: () => 0 }, true],
])('hasPluginActed is correct for a plugin that %s', async ([, plugin, hasActed]) => {
  const objects = [
    ...small,
    node('a3', { unschedulable: true }),
    node('a4', {}, {}, { allocatable: { cpu: 9 } }),
  ];
  const [day] = (await compare({ scheduler: withPlugin(plugin) }, objects)).days;
  expect([day?.without.hasPluginActed, day?.with.hasPluginActed]).toEqual([false, hasActed]);
});

const HEAD = 'apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n';

test('a Pod uses the scheduler profile that it names, and falls back to the first profile', () => {
  const config = `${HEAD}profiles: [{schedulerName: a}, {schedulerName: b}]`;
  const profilesWith = (chosen?: string): string[] =>
    ['b', 'other'].map((schedulerName) =>
      new Rule({ config }, chosen).profileOf({ spec: { schedulerName } } as never),
    );
  expect([profilesWith(), profilesWith('a'), profilesWith('typo')].map(String)).toEqual([
    'b,a',
    'a,a',
    'b,a',
  ]);
});

test.for<[string, boolean]>([
  ['', false],
  ['parallelism: 4', false],
  ['profiles: [{schedulerName: mine}]', false],
  ['percentageOfNodesToScore: 50', true],
])('for the configuration “%s”, isConfigured is %s', ([fields, isConfigured]) => {
  expect(new Rule({ config: HEAD + fields }).isConfigured).toBe(isConfigured);
});

test.for<[string, string, number]>([
  [
    'cluster',
    `${fileOf([pod('a')])}---\nkind: Node\nmetadata: {name: a}\nstatus:\n  capacity: {cpu: 1}\n  allocatable:\n    cpu: x`,
    19,
  ],
  ['cluster', `# cpu: 1\nstatus: {allocatable: {cpu: x}}\nkind: Node\nmetadata: {name: a}`, 2],
  ['config', `# The profile\n${HEAD}profile: []`, 4],
  ['config', `${HEAD}${'#\n'.repeat(9)}profiles:\n- plugins: {nope: {}}`, 13],
  ['config', `${HEAD}${'#\n'.repeat(9)}parallelism: 1\nparallelism: 2`, 13],
  ['config', `kind: Namespace\n---\n${HEAD}parallelism: 1\nparallelism: 2`, 6],
])('an error in the %s option has its file and line number', async ([option, text, line]) => {
  host.files = { 'other.yaml': 'a: b', 'mine.yaml': text };
  const options = option === 'cluster' ? { cluster: text } : { scheduler: { config: text } };
  await expect(compare(options)).rejects.toMatchObject({ file: 'mine.yaml', line });
  host.files = {};
  await expect(compare(options)).rejects.not.toHaveProperty('file');
});

test('a scheduler configuration can be an object, and is ignored if it only has defaults', () => {
  expect(new Rule({ config: { percentageOfNodesToScore: 50 } }).isConfigured).toBe(true);
  expect(new Rule({ config: `# Mine\n---\n${HEAD}` }).options).toEqual({ plugins: [] });
});

test('hasPluginActed is true if a plugin from a factory has an untraced hook', async () => {
  const create = () => ({ name: 'Mine', preEnqueue: () => undefined });
  const plugin = { name: 'Mine', defaultArgs: {}, create };
  const { days } = await compare({ scheduler: { plugins: [{ plugin }] } });
  expect(days[0]?.with.hasPluginActed).toBe(true);
});

test('unusedProfiles includes a profile that only a DaemonSet’s Pod names', async () => {
  const daemon = pod('logs', { nodeName: 'a1', schedulerName: 'b' }, ownedBy('DaemonSet', 'logs'));
  const config = `${HEAD}profiles: [{schedulerName: a}, {schedulerName: b}]`;
  host.note = vi.fn();
  expect((await compare({ scheduler: { config } }, [...small, daemon])).unusedProfiles).toEqual(['b']);
});

test('for a large cluster, scheduling attempts are only traced for the first days', async () => {
  let trace: Trace | undefined;
  host.traceCreated = (created) => void (trace = created);
  // Pods with a scheduling gate add to the cluster's size without slowing the test down.
  const template = { spec: { containers: containers(1), schedulingGates: [{ name: 'a' }] } };
  const gated = { kind: 'Deployment', metadata: { name: 'web' }, spec: { replicas: 150, template } };
  const nodes = Array.from({ length: 100 }, (_, at) => node(`a${at}`));
  await compare({ days: 3, interval: '0s', cluster: JSON.stringify([gated, ...nodes]) });
  expect(trace?.ofKind('comparison.day').map(({ data }) => 'attempts' in data)).toEqual([true, true, false]);
});
