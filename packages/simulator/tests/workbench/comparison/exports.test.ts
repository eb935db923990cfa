// @module-tag slow
/**
 * Tests scheduler comparisons on an export (pasted `kubectl get -o yaml` output), from which private fields
 * are removed. Also tests the notes about files that can only partly be used.
 */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import {
  type ComparisonOptions,
  compareSchedulers,
  type Handle,
  host,
  type NodeInfo,
  podRequests,
  type ReadonlyPod,
} from '#engine';
import { toYaml } from '../../../src/api/encoding/yaml.ts';
import { buildClusterYaml } from '../../../src/workbench/comparison/from-export.ts';
import { planDay } from '../../../src/workbench/comparison/one-day.ts';
import { buildWorkload } from '../../../src/workbench/comparison/workload.ts';
import { readClusterFile } from '../../../src/workbench/export/cluster-file.ts';
import { containers, fileOf, node, ownedBy, pod } from './objects.ts';

const HEAD = 'apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n';
const replicas = (spec: object): object[] =>
  ['web-1', 'db-1', 'api-1', 'web-2', 'db-2', 'api-2'].map((name) =>
    pod(name, { containers: containers(0.1), ...spec }, ownedBy('ReplicaSet', name.slice(0, -2))),
  );
const exportAsYaml = async (items: readonly object[]): Promise<string> =>
  (await buildClusterYaml([toYaml({ apiVersion: 'v1', items, kind: 'List' })])).yaml;
const cluster = await exportAsYaml([node('a1'), node('b1'), ...replicas({ nodeName: 'a1' })]);

let notes: string[] = [];
beforeEach(() => {
  notes = [];
  vi.spyOn(host, 'note').mockImplementation((text) => void notes.push(text));
});
afterEach(() => void vi.restoreAllMocks());

async function compare(options: Partial<ComparisonOptions>) {
  const comparison = await compareSchedulers({ cluster, days: 2, ...options });
  return { ...comparison, sentence: (comparison.findings.view() as { title: string }).title };
}

type Score = (pod: ReadonlyPod, node: NodeInfo, handle: Handle) => unknown;
const scoring = (read: Score): Pick<ComparisonOptions, 'scheduler'> => {
  const create = (_: unknown, handle: Handle) => ({
    name: 'Mine',
    score: (pod: ReadonlyPod, node: NodeInfo) => (read(pod, node, handle) ? 100 : 0),
  });
  const plugin = { name: 'Mine', defaultArgs: {}, create };
  return { scheduler: { plugins: [{ plugin, weight: 9 }] } };
};

test('planDay groups Pod arrivals by app if the Pods have a nodeName, and otherwise mixes the apps', () => {
  const ordersOf = (spec: object): string[] => {
    const workload = buildWorkload(readClusterFile(fileOf([node('a1'), ...replicas(spec)])));
    const letterOf = (index: number) => workload.pods[index]?.metadata.name?.[0];
    return [
      ...new Set(
        Array.from({ length: 40 }, (_, day) => planDay(workload, 1, day).order.map(letterOf).join('')),
      ),
    ];
  };
  expect(ordersOf({ nodeName: 'a1' }).sort()).toEqual([
    'aaddww',
    'aawwdd',
    'ddaaww',
    'ddwwaa',
    'wwaadd',
    'wwddaa',
  ]);
  expect(ordersOf({}).length).toBeGreaterThan(20);
});

test('Pods with one owner get the same owner UID, even if their specs differ', async () => {
  const owned = (name: string, hash: string, cpu: number) =>
    pod(
      name,
      { containers: containers(cpu) },
      { ...ownedBy('ReplicaSet', `web-${hash}`), labels: { 'pod-template-hash': hash } },
    );
  const objects = [owned('a', 'new', 1), owned('b', 'new', 1), owned('c', 'new', 2), owned('d', 'old', 1)];
  const { pods } = buildWorkload(
    readClusterFile(await exportAsYaml([node('a1'), ...objects, ...replicas({}).slice(1, 2)])),
  );
  const uids = new Map(pods.map(({ metadata }) => [metadata.name, metadata.ownerReferences?.[0]?.uid]));
  expect([uids.get('b'), uids.get('c')]).toEqual([uids.get('a'), uids.get('a')]);
  expect(new Set([undefined, ...uids.values()]).size).toBe(4);
});

test.for<[string, Score]>([
  ['annotations', ({ metadata }) => metadata.annotations?.['pin']],
  ['annotations', (_, node) => node.pods.some(({ metadata }) => metadata.annotations)],
  ['images', ({ spec }) => spec.containers[0]?.image?.includes('java')],
  ['images', ({ spec }) => (spec.containers[0] as { image: string }).image.includes('java')],
  ['images', (_, node) => node.images.size],
  [
    'env and volumes',
    ({ spec }) => spec.containers[0]?.env ?? spec.volumes?.some(({ emptyDir }) => emptyDir),
  ],
  ['providerID', (_pod, _node, handle) => handle.nodes().some(({ node }) => node.spec?.providerID)],
  ['nodeInfo', (_, { node }) => node.status?.nodeInfo?.kernelVersion],
])('a plugin that reads the removed %s is reported as untested (%#)', async ([field, read]) => {
  vi.spyOn(host, 'readerError').mockImplementation(() => {});
  expect((await compare(scoring(read))).sentence).toBe(
    `Your rule couldn’t be tested, because the paste removed ${field}.`,
  );
});

test('a removed field is also reported if the plugin still moves Pods, or a custom metric reads it', async () => {
  const part = / Part of your rule couldn’t be tested: the paste removed annotations\.$/;
  const read: Score = ({ metadata }, { name }) => metadata.annotations ?? name === 'a1';
  expect((await compare(scoring(read))).sentence).toMatch(part);
  const figures = {
    pinned: (nodes: NodeInfo[]) => nodes.filter(({ node }) => node.metadata.annotations).length,
  };
  expect((await compare({ figures })).missing).toEqual(['annotations']);
});

test('no field is reported missing if exports keep it, it was added back, or the file isn’t an export', async () => {
  const readsRetainedFields: Score = (pod, node) => [
    podRequests(pod),
    pod.spec.nodeSelector,
    node.node.spec?.taints,
    JSON.stringify(pod),
  ];
  const annotations = scoring((_, { node }) => node.metadata.annotations);
  const results = [
    await compare(scoring(readsRetainedFields)),
    await compare({
      ...annotations,
      cluster: cluster.replace('  name: a1\n', '$&  annotations: { a: b }\n'),
    }),
    await compare({ ...annotations, cluster: fileOf([node('a1'), pod('web')]) }),
  ];
  expect(results.map(({ missing }) => missing)).toEqual([undefined, undefined, undefined]);
});

test('changing ImageLocality reports the nodes’ images as missing from an export', async () => {
  const missingWith = async (plugins: string, file = cluster) =>
    (await compare({ cluster: file, scheduler: { config: `${HEAD}profiles: [{ plugins: ${plugins} }]` } }))
      .missing;
  const off = '{ score: { disabled: [{ name: ImageLocality }] } }';
  expect(await missingWith(off)).toEqual(['images']);
  expect(await missingWith('{ multiPoint: { enabled: [{ name: ImageLocality, weight: 9 }] } }')).toEqual([
    'images',
  ]);
  expect(await missingWith(off.replace('ImageLocality', 'TaintToleration'))).toBeUndefined();
  const images = [{ names: ['web'], sizeBytes: 1 }];
  expect(await missingWith(off, fileOf([node('a1', {}, {}, { images }), pod('web')]))).toBeUndefined();
});

test.for([
  'leaderElection: { resourceLock: endpointsleases }',
  'healthzBindAddress: 0.0.0.0:10251',
  'clientConnection: { burst: -1 }',
])('the invalid setting %s gets a note, and the rest of the configuration applies', async (setting) => {
  const config = `${HEAD}${setting}\npercentageOfNodesToScore: 50`;
  expect((await compare({ scheduler: { config } })).isConfigured).toBe(true);
  expect(notes).toEqual([
    expect.stringMatching(`^A real kube-scheduler wouldn't start.*${setting.split(':')[0]}`),
  ]);
  await expect(compare({ scheduler: { config: `${config}0` } })).rejects.toThrow(/^percentageOfNodesToScore/);
});

const priced = (name: string, price?: string) =>
  node(name, {}, { labels: price === undefined ? {} : { price } });
const deployment = (spec: object) => ({
  kind: 'Deployment',
  metadata: { name: 'web' },
  spec: { template: { spec: { containers: containers(1) } }, ...spec },
});

test.for<[string, object[]]>([
  [
    '`spec.containers[0].requests` is an unknown field in the Pod b',
    [pod('b', { containers: [{ name: 'c', resources: null, requests: {} }] })],
  ],
  ['`spec.nodeSelector` is an unknown field in the Deployment web', [deployment({ nodeSelector: {} })]],
  [
    '`spec.taint` is an unknown field in the Node b1 and the Node b2',
    [node('b1', { taint: [] }), node('b2', { taint: [] })],
  ],
  [
    '`vaule` is an unknown field in the PriorityClass high',
    [{ kind: 'PriorityClass', metadata: { name: 'high' }, vaule: 1 }],
  ],
  [`The price isn't a number on b1 ("1,5") and b2 ("$2")`, [priced('b1', '1,5'), priced('b2', '$2')]],
  ["There's no label `price` on b1,", [priced('b1')]],
])('a mistake in the cluster file gets the note: %s', async ([message, objects]) => {
  const hasPrices = message.includes('price');
  await compare({ cluster: fileOf([priced('a1', hasPrices ? '1' : undefined), pod('a'), ...objects]) });
  expect(notes).toEqual([expect.stringContaining(message)]);
});

test.for(['a List', 'documents'])(
  'readClusterFile stops reading %s at the Pod limit, which excludes finished Pods',
  (form) => {
    const text = (phase: string, end: string): string => {
      const pods = Array.from(
        { length: 5_002 },
        (_, at) => `kind: Pod\nmetadata:\n  name: p${at}\nstatus:\n  phase: ${phase}\n`,
      );
      const all = [...pods, end];
      return form === 'a List'
        ? `kind: List\nitems:\n${all.map((each) => `- ${each.trim().replaceAll('\n', '\n  ')}\n`).join('')}`
        : all.join('---\n');
    };
    expect(() => readClusterFile(text('Running', 'not: valid: YAML'))).toThrow(
      'up to 200 nodes and 5,000 Pods',
    );
    expect(readClusterFile(text('Succeeded', toYaml(node('a1')))).objects.size).toBe(1);
  },
);
