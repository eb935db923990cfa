/** Tests `buildWorkload`, which turns a cluster file into the Pods and nodes for a scheduler comparison. */
import { expect, test } from 'vitest';
import { pinRejectedPods } from '../../../src/workbench/comparison/kept-pods.ts';
import { buildWorkload, type Workload } from '../../../src/workbench/comparison/workload.ts';
import { readClusterFile } from '../../../src/workbench/export/cluster-file.ts';
import { appOf } from '../../../src/workbench/export/owners.ts';
import { containers, fileOf, node, ownedBy, pod, ZONE } from './objects.ts';

const read = (...objects: object[]): Workload => buildWorkload(readClusterFile(fileOf(objects)));
const namesIn = ({ pods }: Workload): string[] =>
  pods.map(({ metadata }) => `${metadata.namespace}/${metadata.name}`);
const ofKind = ({ others }: Workload, wanted: string) => others.filter(({ kind }) => kind === wanted);

const owner = (kind: string, name: string, spec = {}, metadata = {}, podSpec = {}) => ({
  kind,
  metadata: { name, ...metadata },
  spec: {
    template: { metadata: { labels: { app: name } }, spec: { containers: containers(1), ...podSpec } },
    ...spec,
  },
});

test.for<[string, object[], string]>([
  ['a Deployment has one Pod by default', [owner('Deployment', 'web')], 'web-1'],
  ['a StatefulSet’s Pods are numbered from 0', [owner('StatefulSet', 'db', { replicas: 2 })], 'db-0 db-1'],
  [
    'a Job has as many Pods as its parallelism',
    [owner('Job', 'job', { parallelism: 2 }, { annotations: { a: 'b' } })],
    'job-1 job-2',
  ],
  ['a Deployment with 0 replicas has no Pods', [owner('Deployment', 'web', { replicas: 0 }), pod('a')], 'a'],
  [
    'two workloads with the same name get distinct Pod names',
    [owner('Deployment', 'web'), owner('Job', 'web')],
    'web-1 web-2',
  ],
  ['a bare Pod keeps its name', [pod('web-1'), owner('Deployment', 'web')], 'web-1 web-2'],
  [
    'a workload whose Pods are in the file gets no extra Pods',
    [pod('x', {}, ownedBy('StatefulSet', 'db')), owner('StatefulSet', 'db', { replicas: 2 })],
    'x',
  ],
  [
    'a Deployment’s ReplicaSet adds no extra Pods',
    [owner('Deployment', 'web'), owner('ReplicaSet', 'web-5d', {}, ownedBy('Deployment', 'web'))],
    'web-1',
  ],
  [
    'the Pods in the one-pod/pods annotation come before generated ones',
    [owner('Deployment', 'web', { replicas: 3 }, { annotations: { 'one-pod/pods': ' x  a1\n \ny -\n' } })],
    'x y web-1',
  ],
  [
    'a DaemonSet’s Pod without its node is left out',
    [pod('a'), pod('b', {}, ownedBy('DaemonSet', 'b'))],
    'a',
  ],
])('%s', ([, objects, names]) => {
  expect(
    namesIn(read(node('a1'), ...objects))
      .join(' ')
      .replaceAll('default/', ''),
  ).toBe(names);
});

test('Pod names are unique per namespace, and each namespace gets its name label', () => {
  const inShop = { namespace: 'shop' };
  const shop = { kind: 'Namespace', metadata: { name: 'shop', labels: { team: 'red' } } };
  const workload = read(
    node('a1'),
    shop,
    pod('web-1'),
    pod('a'),
    pod('a', {}, inShop),
    owner('Deployment', 'web', {}, inShop),
  );
  expect(namesIn(workload)).toEqual(['default/web-1', 'default/a', 'shop/a', 'shop/web-1']);
  expect(ofKind(workload, 'Namespace').map(({ metadata }) => metadata.labels)).toEqual([
    { team: 'red', 'kubernetes.io/metadata.name': 'shop' },
    { 'kubernetes.io/metadata.name': 'default' },
  ]);
});

test('a Pod has the owner and the labels that its controller would give it', () => {
  const { pods } = read(
    node('a1'),
    owner('Deployment', 'web'),
    owner('Job', 'job'),
    owner('StatefulSet', 'db'),
  );
  const uid = expect.any(String);
  expect(pods.map(({ metadata }) => [metadata.ownerReferences, metadata.labels])).toEqual([
    [
      [{ apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'web', controller: true, uid }],
      { app: 'web', 'pod-template-hash': expect.any(String) },
    ],
    [[{ apiVersion: 'batch/v1', kind: 'Job', name: 'job', controller: true, uid }], { app: 'job' }],
    [[{ apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'db', controller: true, uid }], { app: 'db' }],
  ]);
});

test('appOf uses the controller’s name, and falls back to a label and then the Pod’s name', () => {
  const ownerReferences = [
    { kind: 'Other', name: 'other' },
    { kind: 'Job', name: 'job', controller: true },
  ];
  const { pods } = read(
    node('a1'),
    pod('a', {}, { ownerReferences }),
    pod('b', {}, { labels: { 'app.kubernetes.io/name': 'shop' } }),
    pod('c', {}, { labels: {} }),
  );
  expect(pods.map(appOf)).toEqual(['job', 'shop', 'c']);
});

test('a DaemonSet runs where its selector and tolerations allow, even on a cordoned node', () => {
  const tainted = (key: string) => ({ taints: [{ key, effect: 'NoSchedule' }] });
  const podSpec = { nodeSelector: { [ZONE]: 'a' }, tolerations: [{ key: 'mine', operator: 'Exists' }] };
  const { pods } = read(
    { ...node('a1'), spec: undefined },
    node('a2', tainted('node.kubernetes.io/unschedulable')),
    node('a3', tainted('gpu')),
    node('a4', tainted('mine')),
    node('b1'),
    pod('web'),
    owner('DaemonSet', 'logs', {}, {}, podSpec),
  );
  expect(pods.map(({ spec }) => spec.nodeName)).toEqual([undefined, 'a1', 'a2', 'a4']);
});

test('missing owners are created for topology spreading, and select their Pods’ common labels', () => {
  const member = (name: string, kind: string, labels: object, namespace = 'shop') =>
    pod(name, {}, { ...ownedBy(kind, 'web'), namespace, labels });
  const { others } = read(
    node('a1'),
    member('a', 'ReplicaSet', { app: 'web', color: 'red' }),
    member('b', 'ReplicaSet', { app: 'web', color: 'blue', size: 'big' }),
    member('c', 'StatefulSet', { app: 'db' }),
    member('d', 'Job', { app: 'job' }),
    pod('bare'),
  );
  const selecting = (kind: string, app: string) => ({
    apiVersion: 'apps/v1',
    kind,
    metadata: { name: 'web', namespace: 'shop' },
    spec: { selector: { matchLabels: { app } } },
  });
  expect(others.filter(({ kind }) => kind !== 'Namespace')).toEqual([
    selecting('ReplicaSet', 'web'),
    selecting('StatefulSet', 'db'),
  ]);
});

test('Pods, nodes and Services get the API server’s defaults', () => {
  const priorityClass = (name: string, fields: object) => ({
    kind: 'PriorityClass',
    metadata: { name },
    ...fields,
  });
  const workload = read(
    { kind: 'Node', metadata: { name: 'a1' }, status: { capacity: { cpu: 4 } } },
    node('a2', {}, {}, { allocatable: { pods: 3 } }),
    priorityClass('usual', { value: 5, globalDefault: true }),
    priorityClass('polite', { value: 9, preemptionPolicy: 'Never' }),
    { kind: 'Service', metadata: { name: 'web' }, spec: { selector: { app: 'web' } } },
    pod('a', { priorityClassName: 'polite' }),
    pod('b', { containers: [{ name: 'c', resources: { limits: { cpu: 2 } } }] }),
    pod('c', { priority: 1, schedulerName: 'mine' }, {}, { phase: 'Running' }),
  );
  expect(workload.pods).toMatchObject([
    { spec: { priority: 9, preemptionPolicy: 'Never', schedulerName: 'default-scheduler' } },
    {
      spec: {
        priority: 5,
        preemptionPolicy: 'PreemptLowerPriority',
        containers: [{ resources: { requests: { cpu: '2' } } }],
      },
    },
    { spec: { priority: 1, schedulerName: 'mine' }, status: { phase: 'Pending' } },
  ]);
  expect(workload.nodes).toMatchObject([
    {
      metadata: { labels: { 'kubernetes.io/hostname': 'a1', 'kubernetes.io/os': 'linux' } },
      status: { allocatable: { cpu: '4', pods: '110' } },
    },
    { status: { allocatable: { pods: '3' } } },
  ]);
  expect(ofKind(workload, 'Service')).toMatchObject([{ metadata: { namespace: 'default' } }]);
});

test('Pods in one zone share a PersistentVolumeClaim, and each other zone gets its own', () => {
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }];
  const workload = read(
    ...['a1', 'a2', 'b1'].map((name) => node(name)),
    ...['a1', 'a2', 'b1'].map((nodeName) => pod(`on-${nodeName}`, { nodeName, volumes })),
    pod('daemon', { nodeName: 'a1', volumes }, ownedBy('DaemonSet', 'daemon')),
    pod('new', { volumes: [{ name: 'data', persistentVolumeClaim: {} }] }),
  );
  expect(workload.diskZones).toEqual({ 0: 'a', 1: 'a', 2: 'b' });
  expect(ofKind(workload, 'PersistentVolumeClaim')).toMatchObject(
    ['data', 'data.b', 'new'].map((name) => ({ metadata: { name }, status: { phase: 'Bound' } })),
  );
});

test('pinRejectedPods pins the Pods that fail the filters, given all other Pods and their namespaces', async () => {
  const labelSelector = { matchLabels: { app: 'web' } };
  const terms = [{ labelSelector, namespaceSelector: { matchLabels: { team: 'red' } }, topologyKey: ZONE }];
  const affinity = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: terms } };
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }];
  const { kept, pods } = await pinRejectedPods(
    read(
      ...['a1', 'b1', 'c1'].map((name) => node(name)),
      { kind: 'Namespace', metadata: { name: 'shop', labels: { team: 'red' } } },
      pod('loner', { nodeName: 'a1', affinity }),
      pod('web', { nodeName: 'a1' }, { namespace: 'shop' }),
      pod('big', { nodeName: 'b1', containers: containers(4) }),
      pod('daemon', { nodeName: 'b1' }, ownedBy('DaemonSet', 'daemon')),
      pod('fine', { nodeName: 'c1', volumes }),
    ),
  );
  expect(kept).toEqual({
    0: "node(s) didn't match pod anti-affinity rules",
    1: "node(s) didn't satisfy existing pods anti-affinity rules",
    2: 'Insufficient cpu',
  });
  expect(pods.map(({ spec }) => spec.nodeName)).toEqual(['a1', 'a1', 'b1', 'b1', undefined]);
});

const NODE = 'kind: Node\nmetadata: {name: a}\nstatus: {capacity: {cpu: 1}}\n---\n';
const deployment = (spec: string): string =>
  `${NODE}# Mine\nkind: Deployment\nmetadata: {name: web}\nspec: ${spec}`;
const TEMPLATE = 'template: {spec: {containers: [{name: c}]}}';

test.for<[string, string, number]>([
  ['no nodes', fileOf([pod('a')]), 1],
  ['no Pods to schedule', NODE, 1],
  ['no Pods to schedule', fileOf([node('a1'), owner('DaemonSet', 'logs')]), 1],
  ['no `kind`', `${NODE}metadata: {name: b}`, 5],
  ['no `kind`', `${NODE}kind: 7`, 5],
  ['needs a `metadata.name`', `${NODE}\n  \n  kind: Pod`, 7],
  ['needs `status.allocatable`', `${NODE}kind: Node\nmetadata: {name: b}`, 5],
  ['needs `spec.template.spec.containers`', deployment('null'), 6],
  ['needs `spec.template.spec.containers`', deployment('{template: {}}'), 6],
  ['needs `spec.template.spec.containers`', deployment('{template: {spec: {}}}'), 6],
  ['whole number', deployment(`{replicas: -1, ${TEMPLATE}}`), 6],
  ['whole number', deployment(`{replicas: 1.5, ${TEMPLATE}}`), 6],
  ['5,000 Pods', `${deployment(`{replicas: 5000, ${TEMPLATE}}`)}\n---\n${fileOf([pod('a')])}`, 6],
])('an invalid cluster file is rejected with “%s” and a line number', ([message, text, line]) => {
  expect(() => buildWorkload(readClusterFile(text))).toThrow(
    expect.objectContaining({ line, message: expect.stringContaining(message) }),
  );
});

const listOf = (kind: string, count: number): object => ({
  kind: `${kind}List`,
  items: Array.from({ length: count }, (_, at) => ({ metadata: { name: `n${at}` } })),
});

test('a file can have exactly 200 nodes and 5,000 Pods', () => {
  const countIn = (...lists: object[]): number => readClusterFile(JSON.stringify(lists)).objects.size;
  expect(countIn(listOf('Node', 200), listOf('Pod', 5_000))).toBe(5_200);
  for (const list of [listOf('Node', 201), listOf('Pod', 5_001)])
    expect(() => countIn(list)).toThrow('up to 200');
});

test('readClusterFile drops null fields, and skips unsupported kinds', () => {
  const file = readClusterFile('kind: Pod\nmetadata: {name: a, labels: null}\n---\nkind: Secret');
  expect([...file.objects.keys()]).toStrictEqual([{ kind: 'Pod', metadata: { name: 'a' } }]);
  expect([...file.skippedKinds]).toEqual(['Secret']);
});
