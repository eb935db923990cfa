// @module-tag slow
/**
 * Tests scheduler comparisons on a reader's cluster file: running Pods, volumes and custom fields. A "day" is
 * one round of scheduling all Pods. The two "sides" are without and with the reader's changes.
 */
import { readFileSync } from 'node:fs';
import { toYaml } from '@one-pod/simulator/api/encoding/yaml.ts';
import { preferring } from '@one-pod/simulator/internal/tests/scheduler/preferring.ts';
import {
  containers,
  fileOf,
  node,
  ownedBy,
  pod,
  ZONE,
} from '@one-pod/simulator/internal/tests/workbench/comparison/objects.ts';
import { buildClusterYaml } from '@one-pod/simulator/workbench/comparison/from-export.ts';
import { KNOWN_DAYS_FILE, serializeKnownDays } from '@one-pod/simulator/workbench/comparison/known-days.ts';
import {
  appsThatAre,
  listMetricMembers,
  usedNodes,
} from '@one-pod/simulator/workbench/comparison/members.ts';
import { planDay } from '@one-pod/simulator/workbench/comparison/one-day.ts';
import { buildWorkload } from '@one-pod/simulator/workbench/comparison/workload.ts';
import { readClusterFile } from '@one-pod/simulator/workbench/export/cluster-file.ts';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { type ComparisonOptions, compareSchedulers, host, type NodeInfo, type ReadonlyPod } from '#engine';
import { runText } from '../../../content/run-cell.ts';

const exportAsYaml = async (items: readonly object[]): Promise<string> =>
  (await buildClusterYaml([toYaml({ apiVersion: 'v1', items, kind: 'List' })])).yaml;

async function compare(cluster: string | readonly object[], options: Partial<ComparisonOptions> = {}) {
  const text = typeof cluster === 'string' ? cluster : fileOf(cluster);
  const comparison = await compareSchedulers({ cluster: text, days: 4, ...options });
  /** Returns every node that a Pod went to (or 'pending' or 'waiting'), on any day and side. */
  const placesOf = (name: string): string[] => {
    const index = comparison.pods.findIndex(({ key }) => key.endsWith(`/${name}`));
    const places = comparison.days.flatMap((day) => [day.without.places[index], day.with.places[index]]);
    return [
      ...new Set(places.map((place) => comparison.nodes[Number(place)]?.metadata.name ?? `${place}`)),
    ].sort();
  };
  return { ...comparison, placesOf };
}

let notes: string[] = [];
const { files } = host;
beforeEach(() => {
  notes = [];
  vi.spyOn(host, 'note').mockImplementation((text) => void notes.push(text));
});
afterEach(() => {
  host.files = files;
  vi.restoreAllMocks();
});

test('each day shuffles the nodes, so that ties are broken differently', async () => {
  const objects = [node('a1'), node('a2'), node('a3'), pod('web')];
  const workload = buildWorkload(readClusterFile(fileOf(objects)));
  const orders = [0, 1, 2, 3].map((day) =>
    planDay(workload, 1, day).nodes.map(({ metadata }) => metadata.name),
  );
  for (const order of orders) expect(order.toSorted()).toEqual(['a1', 'a2', 'a3']);
  expect(new Set(orders.map(String)).size).toBeGreaterThan(2);
  expect((await compare(objects, { days: 8 })).placesOf('web')).toEqual(['a1', 'a2', 'a3']);
});

test('a Pod with an invalid preferred affinity stays Pending, without a plugin error', async () => {
  const { days, placesOf } = await compare([node('a1'), node('a2'), pod('web', preferring('Gt', '16Gi'))]);
  expect(days.map((day) => day.with.error)).toEqual(Array(4).fill(undefined));
  expect(placesOf('web').join()).not.toMatch(/a1|a2/);
});

test('Pods that have ended or are being deleted aren’t scheduled', async () => {
  const gone = [
    pod('failed', {}, {}, { phase: 'Failed' }),
    pod('done', {}, {}, { phase: 'Succeeded' }),
    pod('deleted', {}, { deletionTimestamp: '2026-01-01T00:00:00Z' }),
  ];
  expect((await compare([node('a1'), pod('web'), ...gone])).pods.map(({ key }) => key)).toEqual([
    'default/web',
  ]);
});

test('a running Pod that no longer passes the filters stays on its node, and counts in the metrics', async () => {
  const { pods, days, placesOf } = await compare(
    await exportAsYaml([
      node('a1', { unschedulable: true }),
      node('a2'),
      pod('web-1', { nodeName: 'a1' }),
      pod('web-2', { nodeName: 'a2' }),
    ]),
  );
  expect(pods.map(({ keptBecause }) => keptBecause)).toEqual(['node(s) were unschedulable', undefined]);
  expect([placesOf('web-1'), placesOf('web-2')]).toEqual([['a1'], ['a2']]);
  expect(days[0]).toMatchObject({
    order: [1],
    with: { figures: { pending: 0, nodesInUse: 2, appsInOneZone: 1 } },
  });
  expect(notes).toEqual([
    'default/web-1 stays where it runs, on both sides, because the default filters would refuse it there: node(s) were unschedulable.',
  ]);
});

test('a running Pod doesn’t conflict with itself, and a Pod that’s pinned to its node isn’t preempted', async () => {
  const labelSelector = { matchLabels: { app: 'db' } };
  const alone = [{ labelSelector, topologyKey: 'kubernetes.io/hostname' }];
  const affinity = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: alone } };
  const full = await compare([
    node('a1'),
    pod('db', { nodeName: 'a1', affinity, containers: containers(4) }),
  ]);
  expect(full.pods[0]?.keptBecause).toBeUndefined();
  const { placesOf } = await compare([
    node('a1'),
    pod('old', { nodeName: 'a1', nodeSelector: { gone: 'yes' } }),
    pod('big', { priority: 9, containers: containers(4) }),
  ]);
  expect([placesOf('old'), placesOf('big')]).toEqual([['a1'], ['pending']]);
});

test('a Pod is scheduled even if it arrives before its affinity target in another namespace', async () => {
  const term = {
    labelSelector: { matchLabels: { app: 'kafka' } },
    namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'data' } },
    topologyKey: ZONE,
  };
  const affinity = { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } };
  const { pods, days, placesOf } = await compare([
    node('a1'),
    pod('warmer', { affinity, nodeName: 'a1' }),
    pod('kafka', { nodeName: 'a1' }, { namespace: 'data' }),
  ]);
  expect(pods[0]?.keptBecause).toBeUndefined();
  expect(days.map(({ order }) => order[0])).toContain(0);
  expect(placesOf('warmer')).toEqual(['a1']);
});

test.for(['as it is', 'pasted'])(
  'a Pod with a PersistentVolumeClaim stays in its zone, in an export %s',
  async (how) => {
    const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'private' } }];
    const objects = [
      ...['a1', 'a2', 'b1', 'c1'].map((name) => node(name)),
      pod('db-0', { nodeName: 'a1', volumes }),
      pod('db-1', { nodeName: 'b1', volumes }),
      pod('new', {
        volumes: [...volumes, { name: 'scratch', ephemeral: {} }],
        resourceClaims: [{ name: 'gpu' }],
      }),
    ];
    const cluster = how === 'pasted' ? await exportAsYaml(objects) : fileOf(objects);
    expect(cluster.includes('private')).toBe(how !== 'pasted');
    const { pods, placesOf } = await compare(cluster, { days: 12 });
    expect(pods.map(({ diskZone }) => diskZone)).toEqual(['a', 'b', undefined]);
    expect([placesOf('db-0'), placesOf('db-1')]).toEqual([['a1', 'a2'], ['b1']]);
    expect(placesOf('new')).not.toContain('pending');
    expect(notes).toEqual([
      "The Pods of db have volume claims. We assumed that their disks can't move, so each Pod stays in its zone.",
    ]);
  },
);

test.for([0, 30_000])(
  'a plugin sees the cluster file’s custom fields, with %i characters of padding',
  async (padding) => {
    const images = [{ names: ['shop:1'], sizeBytes: 9e8 }];
    const template = {
      metadata: { annotations: { size: 7 } },
      spec: { containers: [{ name: 'c', image: 'shop:1', args: ['a'] }] },
    };
    const objects = [
      node('a1', {}, { annotations: { load: '10' } }),
      node('a2', { providerID: 'mine' }, {}, { images }),
      { kind: 'Deployment', metadata: { name: 'web' }, spec: { template } },
    ];
    const seen = new Set<string>();
    const score = ({ metadata, spec }: ReadonlyPod, { node }: NodeInfo): number => {
      const nodeValue = node.metadata.annotations?.['load'] ?? node.spec?.providerID;
      seen.add(JSON.stringify([metadata.annotations, spec.containers[0]?.args, nodeValue]));
      return 0;
    };
    const scheduler = { plugins: [{ plugin: { name: 'Mine', score } }] };
    const { placesOf } = await compare(`#${'-'.repeat(padding)}\n${fileOf(objects)}`, { scheduler });
    expect([...seen].sort()).toEqual(['[{"size":7},["a"],"10"]', '[{"size":7},["a"],"mine"]']);
    expect(placesOf('web-1')).toEqual(['a2']);
  },
);

test('a shortened export keeps each Pod’s name, node and age, and lists each owner once', async () => {
  const at = (day: number) => ({ creationTimestamp: `2026-01-0${day}T00:00:00Z` });
  const daemon = (app: string, nodeName: string) =>
    pod(`${app}-${nodeName[1]}`, { nodeName }, ownedBy('DaemonSet', app));
  const yaml = await exportAsYaml([
    node('a1', {}, at(1)),
    node('a2'),
    node('a3', { taints: [{ key: 'gpu', effect: 'NoSchedule' }] }),
    ...[daemon('logs', 'a1'), daemon('logs', 'a2'), daemon('cni', 'a2')],
    pod('web-7', { nodeName: 'a2' }, { ...ownedBy('ReplicaSet', 'web'), ...at(2) }),
    pod('web-8', {}, { ...ownedBy('ReplicaSet', 'web'), ...at(3) }),
    pod('web-9', { nodeName: 'a1', containers: containers(2) }, ownedBy('ReplicaSet', 'web')),
  ]);
  expect(yaml.match(/(?<=^kind: )(?!Node)\w+/gm)).toEqual(['DaemonSet', 'DaemonSet', 'Deployment', 'Pod']);
  expect(yaml.match(/one-pod\/pods/g)).toHaveLength(2);
  const { nodes, pods, runsOn } = buildWorkload(readClusterFile(yaml));
  expect(nodes[0]?.metadata).toMatchObject(at(1));
  expect(
    pods.map(({ metadata }, index) => [metadata.name, runsOn[index], metadata.creationTimestamp?.[9]]),
  ).toEqual([
    ['web-9', 'a1', undefined],
    ['logs-1', 'a1', undefined],
    ['logs-2', 'a2', undefined],
    ['cni-2', 'a2', undefined],
    ['web-7', 'a2', '2'],
    ['web-8', undefined, '3'],
  ]);
});

test('an unscheduled Pod has a reason, and its app doesn’t count as confined to one zone', async () => {
  const big = { containers: containers(3), nodeSelector: { [ZONE]: 'a' } };
  const gated = pod('gated', { schedulingGates: [{ name: 'a' }] });
  const comparison = await compare([node('a1'), node('b1'), pod('ml-1', big), pod('ml-2', big), gated]);
  expect(comparison.days[0]?.with.figures).toMatchObject({
    pending: 1,
    waiting: 1,
    appsInOneZone: 0,
    appsAtRisk: 1,
  });
  const note = expect.stringContaining('0/2 nodes are available: 1 Insufficient cpu');
  expect(listMetricMembers(comparison, appsThatAre('pending'))).toEqual([
    { name: 'ml', note, without: 4, with: 4 },
  ]);
  expect(listMetricMembers(comparison, appsThatAre('waiting'))).toMatchObject([
    { name: 'gated', note: expect.stringContaining('gate') },
  ]);
  expect(listMetricMembers(comparison, usedNodes)).toEqual([{ name: 'a1', note: 'a', without: 4, with: 4 }]);
  expect(comparison.findings.view()).toMatchObject({
    caption: expect.stringMatching(
      /ml lacks a node on 4 of 4 days with the default scheduler\. 0\/2 nodes .* affinity\/selector\.$/,
    ),
  });
});

test('cached results of the default scheduler are reused for the same seed', async () => {
  const objects = [node('a1'), node('a2'), pod('web')];
  const first = await compare(objects, { days: 2 });
  const marked = first.days.map((day) => ({
    ...day,
    without: { ...day.without, places: ['waiting' as const] },
  }));
  host.files = { [KNOWN_DAYS_FILE]: serializeKnownDays({ ...first, days: marked }) };
  const waiting = async (seed: number) =>
    (await compare(objects, { seed })).days.map((day) => day.without.figures.waiting);
  expect(await waiting(1)).toEqual([1, 1, 0, 0]);
  expect(await waiting(2)).toEqual([0, 0, 0, 0]);
});

const head = 'apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n';
const binPackingConfig = `    pluginConfig: [{ name: NodeResourcesFit, args: { scoringStrategy: { type: MostAllocated } } }]
    plugins: { score: { enabled: [{ name: NodeResourcesFit, weight: 10 }] } }\n`;
const twoProfiles = `${head}profiles:\n  - schedulerName: default-scheduler\n  - schedulerName: tight\n${binPackingConfig}`;
const inConfigMap = (text: string): string =>
  `kind: ServiceAccount\n---\nkind: ConfigMap\ndata:\n  other: a\n  config.yaml: |\n${text.replace(/^(?=.)/gm, '    ')}`;

test('an unused scheduler profile is reported, and the `profile` option applies it to all Pods', async () => {
  const objects = [node('a1'), node('a2'), pod('a'), pod('b')];
  const scheduler = { config: inConfigMap(twoProfiles) };
  const [asked, tried] = [
    await compare(objects, { scheduler }),
    await compare(objects, { scheduler, profile: 'tight' }),
  ];
  expect([asked, tried].map((each) => [each.unusedProfiles, each.days[0]?.with.figures.nodesInUse])).toEqual([
    [['tight'], 2],
    [[], 1],
  ]);
  expect(notes[0]).toBe("No Pod's schedulerName is tight, so that profile places nothing.");
});

test.for([
  `kind: ServiceAccount\n---\nkind: ConfigMap\ndata:\n  config.yaml: ${JSON.stringify(twoProfiles)}`,
  `# Has the kind: KubeSchedulerConfiguration\n${inConfigMap(twoProfiles)}`,
])('a configuration is found among other objects (%#)', async (config) => {
  const { unusedProfiles } = await compare([node('a1'), pod('a')], { scheduler: { config } });
  expect(unusedProfiles).toEqual(['tight']);
});

test.for(['as it is', 'pasted'])(
  'a Job makes only the Pods that it still needs, in a file %s',
  async (how) => {
    const template = { spec: { containers: [{ name: 'a' }] } };
    const job = (name: string, status: object, spec = {}) => ({
      kind: 'Job',
      metadata: { name },
      spec: { template, ...spec },
      status,
    });
    const objects = [
      node('a1'),
      job('done', { completionTime: '2026-01-01T00:00:00Z' }),
      job('failed', { conditions: [{ type: 'Failed', status: 'True' }] }),
      job('failing', { conditions: [{ type: 'FailureTarget', status: 'True' }] }),
      job('suspended', {}, { suspend: true }),
      job('resumed', { conditions: [{ type: 'Suspended', status: 'False' }] }, { suspend: false }),
      job('nearly', { succeeded: 8 }, { parallelism: 5, completions: 10 }),
    ];
    const { pods } = await compare(how === 'pasted' ? await exportAsYaml(objects) : objects);
    expect(pods.map(({ app }) => app)).toEqual(['resumed', 'nearly', 'nearly']);
  },
);

test.for(['as it is', 'pasted'])(
  'a workload only skips creating Pods if it owns existing ones, in a file %s',
  async (how) => {
    const template = { spec: { containers: containers(0.1) } };
    const owner = (kind: string, name: string) => ({
      kind,
      metadata: { name },
      spec: { replicas: 2, template },
    });
    const objects = [
      node('a1'),
      ...['web', 'batch', 'api'].map((name) => owner('Deployment', name)),
      owner('ReplicaSet', 'api-7c'),
      pod('debug', {}, { labels: { app: 'web' } }),
      pod('run', {}, ownedBy('Job', 'batch')),
      pod('api-7c-x', {}, { ...ownedBy('ReplicaSet', 'api-7c'), labels: { 'pod-template-hash': '7c' } }),
    ];
    const { pods } = await compare(how === 'pasted' ? await exportAsYaml(objects) : objects);
    expect(pods.map(({ key }) => key.slice('default/'.length)).sort()).toEqual(
      'api-7c-x batch-1 batch-2 debug run web-1 web-2'.split(' '),
    );
  },
);

test.for([
  '[user@host ~]$ ',
  '[root@host tmp]# exit',
  'me@host:~$ ',
  '[12:03] "dev" ❯ [',
  '\u001b[01;32mme\u001b[0m$',
])('a JSON export may be followed by the shell prompt %j', async (prompt) => {
  const list = (items: object[]): string =>
    JSON.stringify({ apiVersion: 'v1', items, kind: 'List' }, null, 2);
  const text = `${list([node('a1')])}\n[user@host ~]$ kubectl get pods -o json\n${list([pod('web')])}\n${prompt}`;
  // A large file arrives in chunks, which can end anywhere.
  const large = text
    .replace('\n', `\n${' '.repeat(150)}`)
    .replace('"kind": "Node"', `${' '.repeat(100_000)}$&`);
  const cut = large.indexOf('"kind": "Node"');
  for (const pieces of [[text], [large.slice(0, cut), ...large.slice(cut)]])
    expect(await buildClusterYaml(pieces)).toMatchObject({ nodes: 1, pods: 1 });
});

test('a shell prompt after the JSON in a cluster file is ignored', async () => {
  const text = `${JSON.stringify({ items: [node('a1'), pod('web')], kind: 'List' }, null, 2)}\n[user@host ~]$ `;
  expect((await compare(text)).pods).toHaveLength(1);
});

test.for<[string, string, number]>([
  ['no longer reads `v1alpha1`', head.replace(/kubescheduler\S+/, 'componentconfig/v1alpha1'), 1],
  ['no longer reads `v1beta3`', `# Mine\n${head.replace('/v1', '/v1beta3')}`, 2],
  ['no longer reads `v1beta1`', inConfigMap(head.replace('/v1', '/v1beta1')), 7],
  ['unknown field', inConfigMap(`${head}profile: []\n`), 9],
  ["isn't valid YAML", `${head}a: b: c`, 3],
])(
  'an invalid scheduler configuration is rejected with “%s” and a line number',
  async ([message, config, line]) => {
    host.files = { 'scheduler.yaml': config };
    await expect(compare([node('a1'), pod('a')], { scheduler: { config } })).rejects.toMatchObject({
      line,
      message: expect.stringContaining(message),
    });
  },
);

test('on 20 nodes, the simulated metrics cover the values measured with kube-scheduler 1.34.3', async () => {
  const cluster = readFileSync('tests/engine/workbench/comparison/twenty-nodes.yaml', 'utf8');
  const config = `${head}profiles:\n  - schedulerName: default-scheduler\n${binPackingConfig}`;
  const comparison = await compare(cluster, { scheduler: { config }, days: 30 });
  const seen = (side: 'without' | 'with', figure: 'pending' | 'nodesInUse' | 'appsInOneZone') =>
    comparison.days.map((day) => day[side].figures[figure]);
  for (const [side, figure, real] of [
    ['without', 'pending', [0, 1]],
    ['without', 'nodesInUse', [20]],
    ['without', 'appsInOneZone', [2]],
    ['with', 'pending', [0]],
    ['with', 'nodesInUse', [14, 15]],
    ['with', 'appsInOneZone', [3, 4, 5]],
  ] as const)
    expect(seen(side, figure)).toEqual(expect.arrayContaining([...real]));
  expect(listMetricMembers(comparison, appsThatAre('pending')).map(({ name }) => name)).toEqual(['ml/train']);
});

test('the example in docs/scheduling.md prints its documented output', async () => {
  const [, example = ''] = /```ts\n(.*?)```/s.exec(readFileSync('docs/scheduling.md', 'utf8')) ?? [];
  const { shown } = await runText(example.replace("'one-pod'", "'#engine'"));
  expect(shown.join()).toContain(/"(.*)", and a table/.exec(example)?.[1]);
});
