import { readFileSync } from 'node:fs';
import { fewUnlessSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import { buildSeries, verdictOf } from '@one-pod/simulator/workbench/comparison/figures.ts';
import { buildClusterYaml } from '@one-pod/simulator/workbench/comparison/from-export.ts';
import { planDay } from '@one-pod/simulator/workbench/comparison/one-day.ts';
import { ruleNameOf } from '@one-pod/simulator/workbench/comparison/summary.ts';
import { buildWorkload } from '@one-pod/simulator/workbench/comparison/workload.ts';
import { readClusterFile } from '@one-pod/simulator/workbench/export/cluster-file.ts';
import { afterEach, expect, test, vi } from 'vitest';
import {
  type AnyPlugin,
  Cluster,
  type ComparisonOptions,
  compareSchedulers,
  type Handle,
  host,
  Status,
} from '#engine';
import { decodeChunks } from '../../../../src/runtime/bridge/decoded-text.ts';
import { cloudExport } from './clusters.ts';

const bookCluster = readFileSync('content/cells/workbench/score/cluster.yaml', 'utf8');
const mostAllocated = readFileSync('content/cells/workbench/score/starter-4-most-allocated.yaml', 'utf8');
const withPriority = `${bookCluster.replace(/containers:\s+- name: ml/, 'priorityClassName: high\n      $&')}---\nkind: PriorityClass\nmetadata: { name: high }\nvalue: 9\n`;

const withPlugin = (create: (handle: Handle) => Omit<AnyPlugin, 'name'>) => ({
  plugins: [
    {
      weight: 3,
      plugin: {
        name: 'Mine',
        defaultArgs: {},
        create: (_: unknown, handle: Handle) => ({ name: 'Mine', ...create(handle) }),
      },
    },
  ],
});
const compare = (options: Partial<ComparisonOptions>) =>
  compareSchedulers({ cluster: bookCluster, days: 2, ...options });
const packing = withPlugin(() => ({
  score: (_, node) => Math.round((100 * node.requested.milliCpu) / node.allocatable.milliCpu),
}));
const bothOrNone = withPlugin((handle) => ({
  permit(pod) {
    if (pod.metadata.labels?.['app'] !== 'ml') return undefined;
    const [other] = handle
      .list('pods')
      .flatMap(({ metadata }) => handle.waitingPod(metadata.uid ?? '') ?? []);
    return other ? void other.allow('Mine') : { status: Status.wait(), timeout: '10s' };
  },
}));

const { files } = host;
afterEach(() => {
  host.files = files;
  vi.restoreAllMocks();
});

test('the seed determines the order of Pod arrivals, which is the same for both schedulers', async () => {
  const [one, again, other] = [await compare({}), await compare({}), await compare({ seed: 2 })];
  expect(again.days).toEqual(one.days);
  expect(new Set([...one.days, ...other.days].map(({ order }) => order.join())).size).toBe(4);
  expect(other.digest).not.toBe(one.digest);
  for (const day of one.days) expect(day.with).toEqual(day.without);
});

test('a plugin that keeps state outside of create() gets a warning that runs differ', async () => {
  const note = vi.spyOn(host, 'note').mockImplementation(() => {});
  const counting = (state: { calls: number }) => ({ score: () => (37 * state.calls++) % 101 });
  expect((await compare({ scheduler: withPlugin(() => counting({ calls: 0 })) })).repeats).toBe(true);
  expect(note).not.toHaveBeenCalled();
  const shared = { calls: 0 };
  expect((await compare({ scheduler: withPlugin(() => counting(shared)) })).repeats).toBe(false);
  expect(note).toHaveBeenCalledWith(expect.stringContaining('ended differently'));
});

test('a Pod that waits in Permit counts as waiting, not as pending', async () => {
  const comparison = await compare({ scheduler: bothOrNone, days: 1 });
  expect(comparison.days[0]?.with.figures).toMatchObject({ pending: 1, waiting: 1 });
  expect(comparison.view()).toMatchObject({
    caption: expect.stringContaining('On 1 day, a Pod is still held back.'),
  });
});

test('a high-priority Pod preempts others, whose replacements get scheduled', async () => {
  expect((await compare({})).days.map((day) => day.with.figures.pending)).not.toContain(0);
  for (const day of (await compare({ cluster: withPriority })).days)
    expect(day.with.figures).toMatchObject({ pending: 0, waiting: 0 });
});

test('ruleNameOf names what affected scheduling: the plugin, the configuration or both', async () => {
  const ownWeight = { profiles: [{ plugins: { score: { enabled: [{ name: 'Mine', weight: 9 }] } } }] };
  for (const [scheduler, name] of [
    [{ ...withPlugin(() => ({ score: () => 7 })), config: mostAllocated }, 'your configuration'],
    [{ ...packing, config: mostAllocated }, 'your changes'],
    [{ ...packing, config: ownWeight }, 'your plugin'],
    [{ ...packing, config: '# Nothing yet.' }, 'your plugin'],
  ] as const)
    expect(ruleNameOf(await compare({ scheduler, days: 1 }))).toBe(name);
});

test.each([
  [0, 0, 'same'],
  [7, 0, 'could be chance'],
  [8, 0, 'better'],
  [22, 8, 'could be chance'],
  [23, 7, 'better'],
  [7, 23, 'worse'],
])('verdictOf rates %i improved and %i worsened rounds out of 30 as: %s', (wins, losses, verdict) => {
  const after = Array.from({ length: 30 }, (_, day) => (day < wins ? 0 : day < wins + losses ? 2 : 1));
  expect(verdictOf(Array(30).fill(1), after)).toBe(verdict);
});

test('a lower cost doesn’t count as better if the plugin schedules fewer Pods', async () => {
  const comparison = await compare({
    days: 8,
    scheduler: withPlugin(() => ({ filter: () => Status.unresolvable('no') })),
  });
  expect(buildSeries(comparison).find(({ name }) => name === 'cost')?.verdict).toBe('fewer Pods');
});

test('exported Pods are grouped into apps by owner, and DaemonSet Pods stay on their nodes', async () => {
  const cluster = `\ufeff---\n---\n${cloudExport(6, 30)}`.replaceAll('\n', '\r\n');
  const { pods, days } = await compare({ cluster, scheduler: packing });
  expect(pods.filter(({ app }) => app === 'shop/checkout')).toHaveLength(3);
  expect(days[0]?.with.places.slice(0, 6)).toEqual([0, 1, 2, 3, 4, 5]);
  expect(days[0]?.without.figures).toMatchObject({ pending: 0, appsAtRisk: 0 });
});

test.each([30, 90])('a pasted export of %i Pods keeps only what scheduling needs', async (count) => {
  const cluster = cloudExport(6, count);
  const { yaml } = await buildClusterYaml(decodeChunks([Buffer.from(`\ufeff${cluster}`, 'utf16le')]));
  expect(yaml).not.toContain('private');
  const podsIn = async (text: string): Promise<string[]> =>
    (await compare({ cluster: text, days: 1 })).pods.map(({ key: _, ...pod }) => JSON.stringify(pod)).sort();
  expect(await podsIn(yaml)).toEqual(await podsIn(cluster));
});

test.each([
  ['has no nodes', '', 1],
  ['up to 200 nodes and 5,000 Pods', bookCluster.replace('replicas: 10', 'replicas: 1000000000'), 69],
  ['up to 200 nodes', cloudExport(201, 0), expect.any(Number)],
  ['should be a quantity', bookCluster.replace('cpu: 4', 'cpu: four'), 23],
  ['already a Node', bookCluster.replace('node-2', 'node-1'), 14],
  ["isn't valid", bookCluster.replace('disk: ssd', 'disk: a: b'), 9],
])('an invalid cluster file is rejected with “%s” and a line number', async (message, cluster, line) => {
  host.files = { 'cluster.yaml': cluster };
  await expect(compare({ cluster })).rejects.toMatchObject({
    file: 'cluster.yaml',
    line,
    message: expect.stringContaining(message),
  });
});

test('an error in the scheduler configuration has its file and line number', async () => {
  const config = mostAllocated.replace('scoringStrategy', 'strategy');
  host.files = { 'scheduler.yaml': config };
  await expect(compare({ scheduler: { config } })).rejects.toMatchObject({
    file: 'scheduler.yaml',
    line: 10,
  });
});

test.for(fewUnlessSoak([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12], 4))(
  'compareSchedulers places Pods as a full Cluster does, with seed %i',
  { tags: ['slow'] },
  async (seed) => {
    const scheduler = [{}, packing, { config: mostAllocated }, bothOrNone][seed % 4] ?? {};
    const workload = buildWorkload(readClusterFile(bookCluster));
    const plan = planDay(workload, seed, 0);
    // A cluster lists its nodes by name, so prefix the names to get the same order as in `plan`.
    const nodes = plan.nodes.map(({ metadata, status }, at) => ({
      name: `n${at}.${metadata.name}`,
      labels: metadata.labels ?? {},
      ...status.allocatable,
    }));
    const cluster = new Cluster({ nodes, scheduler });
    const deployments = bookCluster
      .slice(bookCluster.indexOf('apiVersion: apps'))
      .replace(/replicas: \d+/g, 'replicas: 0');
    await cluster.kubectl('apply -f apps.yaml', { files: { 'apps.yaml': deployments } });
    const apps = plan.order.map((index) => workload.pods[index]?.metadata.labels?.['app']);
    for (const [at, app] of apps.entries()) {
      await cluster.kubectl(
        `scale deployment ${app} --replicas ${apps.slice(0, at + 1).filter((each) => each === app).length}`,
      );
      await cluster.sleep('200ms');
    }
    const bound = new Map(
      cluster.trace.ofKind('pod.bound').map(({ data }) => [data.pod, data.node.slice(3)]),
    );
    const arrived = new Set(cluster.trace.ofKind('cycle.started').map(({ data }) => data.pod));
    const { days } = await compare({ scheduler, seed, days: 1 });
    expect([...arrived].map((pod) => bound.get(pod))).toEqual(
      plan.order.map((index) => workload.nodes[Number(days[0]?.with.places[index])]?.metadata.name),
    );
  },
);
