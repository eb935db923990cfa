/** Tests that exported Pods are shortened to workloads in cluster.yaml, which expand to the same Pods. */
import { expect, test } from 'vitest';
import type { Node, Pod } from '../../../src/api/generated/core-v1.ts';
import { ClusterFile } from '../../../src/workbench/export/cluster-file.ts';
import { buildTrimmedYaml, isTrimmed } from '../../../src/workbench/export/cluster-yaml.ts';
import { appOf, createOwnedPods, isFixed, type Owner } from '../../../src/workbench/export/owners.ts';
import { readPasted } from '../../../src/workbench/export/pasted-yaml.ts';

const containers = [{ name: 'app' }];
const node = (name: string, labels = {}, taints?: object[]) =>
  ({ kind: 'Node', metadata: { name, labels }, ...(taints && { spec: { taints } }) }) as Node;
const nodes = [node('a'), node('b')];
const ownedBy = (kind: string, name: string) => ({ ownerReferences: [{ kind, name, controller: true }] });
const pod = (name: string, metadata: object = {}, spec: object = {}) =>
  ({ kind: 'Pod', metadata: { name, ...metadata }, spec: { containers, ...spec } }) as Pod;
const labels = { 'pod-template-hash': 'x1' };
const web = (name: string, spec: object = {}, metadata: object = {}) =>
  pod(name, { ...ownedBy('ReplicaSet', 'web-x1'), labels, ...metadata }, spec);
const pinnedTo = (name: string) => ({
  requiredDuringSchedulingIgnoredDuringExecution: {
    nodeSelectorTerms: [{ matchFields: [{ key: 'metadata.name', operator: 'In', values: [name] }] }],
  },
});
const podAntiAffinity = { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: 'zone' }] };
const agent = (nodeName: string, spec: object = {}) =>
  pod(`agent-${nodeName}`, ownedBy('DaemonSet', 'agent'), {
    nodeName,
    affinity: { nodeAffinity: pinnedTo(nodeName) },
    ...spec,
  });

async function shorten(objects: object[], all = nodes): Promise<Owner[]> {
  const file = new ClusterFile('needed');
  file.add(objects);
  const yaml = await buildTrimmedYaml(file, all, async () => {});
  expect([isTrimmed(yaml), isTrimmed(yaml.replace(/^#.*/, ''))]).toEqual([true, false]);
  return readPasted<Owner>(yaml).map(({ value }) => value);
}
const namesOf = (objects: Owner[]): string[] =>
  objects.map(({ kind, metadata }) => `${kind} ${metadata.name}`);

test('a generated Deployment keeps the affinity, volume claims, and each Pod’s node and creation time', async () => {
  const affinity = { nodeAffinity: pinnedTo('a'), podAntiAffinity };
  const claim = { name: 'data', persistentVolumeClaim: {} };
  const spec = (token: string) => ({ affinity, volumes: [claim, { name: token }] });
  const creationTimestamp = '2026-01-01T00:00:00Z';
  const objects = await shorten([
    web('one', { ...spec('token-1'), nodeName: 'a' }, { namespace: 'shop', creationTimestamp }),
    web('two', spec('token-2'), { namespace: 'shop' }),
  ]);
  expect(objects).toEqual([
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: {
        name: 'web',
        namespace: 'shop',
        annotations: { 'one-pod/pods': `one a ${creationTimestamp}\ntwo -\n` },
      },
      spec: {
        replicas: 2,
        template: { metadata: { labels }, spec: { containers, affinity, volumes: [claim] } },
      },
    },
  ]);
  expect(createOwnedPods(objects[0] as Owner, nodes, new Set())).toMatchObject([
    {
      metadata: { name: 'one', namespace: 'shop', labels, creationTimestamp },
      spec: { nodeName: 'a', affinity },
    },
    { metadata: { name: 'two' }, spec: { affinity } },
  ]);
});

test('only the largest group of equal Pods becomes a Deployment', async () => {
  const objects = await shorten([
    web('odd', { priority: 1 }),
    web('one'),
    web('two'),
    web('last', { priority: 2 }),
  ]);
  expect(namesOf(objects)).toEqual(['Deployment web', 'Pod odd', 'Pod last']);
  expect(objects[0]?.spec).toEqual({ replicas: 2, template: { metadata: { labels }, spec: { containers } } });
});

test('Pods that can’t be grouped are kept, and so is a Deployment without Pods', async () => {
  const objects = await shorten([
    { kind: 'Deployment', metadata: { name: 'web' } },
    { kind: 'Deployment', metadata: { name: 'idle' } },
    { kind: 'ReplicaSet', metadata: { name: 'web-x0', ...ownedBy('Deployment', 'web') } },
    { kind: 'Service', metadata: { name: 'web' } },
    web('one'),
    pod('db-0', ownedBy('StatefulSet', 'db')),
    pod('clone', ownedBy('MyReplicaSet', 'clone')),
    pod('bare'),
    { kind: 'Pod', metadata: { name: 'empty', ...ownedBy('ReplicaSet', 'empty') }, spec: {} },
  ]);
  expect(namesOf(objects).join()).toBe(
    'Deployment idle,Service web,Deployment web,Pod db-0,Pod clone,Pod bare,Pod empty',
  );
});

test('a DaemonSet loses the affinity that ties each Pod to its node, and keeps any other', async () => {
  const both = (name: string) => agent(name, { affinity: { nodeAffinity: pinnedTo(name), podAntiAffinity } });
  expect(await shorten([both('b'), both('a')])).toEqual([
    {
      apiVersion: 'apps/v1',
      kind: 'DaemonSet',
      metadata: { name: 'agent', namespace: 'default' },
      spec: { template: { metadata: { labels: {} }, spec: { containers, affinity: { podAntiAffinity } } } },
    },
  ]);
});

test.for<[string, Pod[], string]>([
  ['a DaemonSet that skips a node', [agent('b')], 'agent-b b\n'],
  [
    'a DaemonSet with one differing Pod',
    [agent('a'), agent('b'), agent('c', { priority: 1 })],
    'agent-a a\nagent-b b\n',
  ],
  [
    'a Deployment with a Pod on each node',
    [web('x', { nodeName: 'a' }), web('y', { nodeName: 'b' })],
    'x a\ny b\n',
  ],
])('%s lists its Pods in an annotation', async ([, pods, list]) => {
  expect((await shorten(pods))[0]?.metadata.annotations).toEqual({ 'one-pod/pods': list });
});

test('buildTrimmedYaml yields periodically while it processes many apps', async () => {
  const file = new ClusterFile('needed');
  file.add(Array.from({ length: 100 }, (_, at) => pod(`app-${at}`)));
  let pauses = 0;
  await buildTrimmedYaml(file, nodes, async () => pauses++);
  expect(pauses).toBe(5);
});

const owner = (kind: string, spec: object = {}, podSpec: object = {}, metadata = {}) =>
  ({
    kind,
    metadata: { name: 'app', ...metadata },
    spec: { template: { spec: { containers, ...podSpec } }, ...spec },
  }) as Owner;

test.for<[Owner, string[], string, string]>([
  [owner('Deployment', { replicas: 2 }), ['app-1', 'app-3'], 'apps/v1', 'ReplicaSet'],
  [owner('Deployment', { replicas: 0 }), [], '', ''],
  [owner('StatefulSet', {}, {}, { annotations: { team: 'shop' } }), ['app-0'], 'apps/v1', 'StatefulSet'],
  [owner('Job', { parallelism: 2 }), ['app-1', 'app-3'], 'batch/v1', 'Job'],
  [
    owner('ReplicaSet', { replicas: 2 }, {}, { annotations: { 'one-pod/pods': ' \n  x   a\n' } }),
    ['x', 'app-1'],
    'apps/v1',
    'ReplicaSet',
  ],
])('createOwnedPods creates an owner’s Pods with unused names (%#)', ([object, names, apiVersion, kind]) => {
  const keys = new Set(['app-2']);
  const pods = createOwnedPods(object, nodes, keys);
  expect(pods.map(({ metadata }) => metadata.name)).toEqual(names);
  expect([...keys]).toEqual(['app-2', ...names]);
  for (const { metadata, spec } of pods) {
    expect(metadata.ownerReferences).toMatchObject([{ apiVersion, kind, name: 'app', controller: true }]);
    expect('pod-template-hash' in (metadata.labels ?? {})).toBe(object.kind === 'Deployment');
    expect(spec.nodeName).toBe(metadata.name === 'x' ? 'a' : undefined);
  }
});

test('a DaemonSet runs on the nodes that it selects and tolerates, even if they’re cordoned', () => {
  const ssd = { disk: 'ssd' };
  const tainted = (key: string) => node(key.slice(-3), ssd, [{ key, effect: 'NoSchedule' }]);
  const all = [
    node('hdd'),
    node('ssd', ssd),
    tainted('gpu'),
    tainted('own'),
    tainted('node.kubernetes.io/off'),
  ];
  const daemons = owner(
    'DaemonSet',
    {},
    { nodeSelector: ssd, tolerations: [{ key: 'own', operator: 'Exists' }] },
  );
  expect(createOwnedPods(daemons, all, new Set()).map(({ spec }) => spec.nodeName)).toEqual([
    'ssd',
    'own',
    'off',
  ]);
});

test.for<[Owner, string]>([
  [owner('Deployment', { replicas: -1 }), '`replicas` should be'],
  [owner('Deployment', { replicas: 1.5 }), '`replicas` should be'],
  [owner('Deployment', { replicas: 5_000 }), '5,000 Pods'],
  [owner('Deployment', { template: undefined }), 'needs `spec.template.spec.containers`'],
  [owner('Deployment', { template: {} }), 'needs `spec.template.spec.containers`'],
  [owner('Deployment', { template: { spec: {} } }), 'needs `spec.template.spec.containers`'],
])('createOwnedPods rejects an invalid owner (%#)', ([object, message]) => {
  expect(() => createOwnedPods(object, nodes, new Set(['a']))).toThrow(message);
});

test.for<[object, string, boolean]>([
  [{}, 'p', false],
  [{ namespace: 'shop', labels: { app: 'a', 'app.kubernetes.io/name': 'b' } }, 'shop/a', false],
  [{ labels: { 'app.kubernetes.io/name': 'b' } }, 'b', false],
  [{ ownerReferences: [{ kind: 'Node', name: 'n' }] }, 'n', true],
  [
    { ownerReferences: [{ kind: 'Job', name: 'j' }, ...ownedBy('DaemonSet', 'd').ownerReferences] },
    'd',
    true,
  ],
])('a Pod with %j belongs to the app %s', ([metadata, app, staysOnNode]) => {
  expect([appOf(pod('p', metadata)), isFixed(pod('p', metadata))]).toEqual([app, staysOnNode]);
});
