/** Tests which objects and fields `ClusterFile` keeps, and which defaults are filled in. */
import { expect, test } from 'vitest';
import type { KubeObject } from '../../../src/api/object.ts';
import { ClusterFile, readClusterFile } from '../../../src/workbench/export/cluster-file.ts';
import { setDefaults } from '../../../src/workbench/export/defaults.ts';

const object = (kind: string, name: string, rest: object = {}) => ({ kind, metadata: { name }, ...rest });
function fileOf(keeps: 'all' | 'needed', ...objects: unknown[]): ClusterFile {
  const file = new ClusterFile(keeps);
  file.add(objects, undefined, 7);
  return file;
}

test('ClusterFile keeps only scheduling fields in "needed" mode, and every field in "all" mode', () => {
  const container = { name: 1, image: 2, args: ['a', 'b'], env: null, resources: { requests: { cpu: 1 } } };
  const pod = {
    kind: 'Pod',
    metadata: { name: 'a', labels: { b: null } },
    spec: { priority: 0, hostNetwork: false, nodeName: null, containers: [container] },
  };
  const expectedPod = (more: object) => ({
    kind: 'Pod',
    metadata: { name: 'a', labels: { b: '' } },
    spec: {
      priority: 0,
      hostNetwork: false,
      containers: [{ name: '1', resources: { requests: { cpu: '1' } }, ...more }],
    },
  });
  expect(fileOf('needed', pod).ofKind('Pod')).toEqual([expectedPod({})]);
  expect(fileOf('all', pod).ofKind('Pod')).toEqual([expectedPod({ image: '2', args: ['a', 'b'] })]);
});

test('ClusterFile skips unsupported kinds, and finished or terminating objects', () => {
  const file = fileOf(
    'needed',
    null,
    object('Secret', 'a'),
    object('Node', 'a'),
    object('Pod', 'a', { status: { phase: 'Running' } }),
    { kind: 'Pod', metadata: { name: 'a', namespace: 'b' } },
    object('Pod', 'b', { status: { phase: 'Failed' } }),
    object('Pod', 'c', { status: { phase: 'Succeeded' } }),
    object('Job', 'd', { status: { completionTime: 'then' } }),
    { kind: 'Pod', metadata: { name: 'e', deletionTimestamp: 'then' } },
  );
  expect(file.ofKind<KubeObject>('Pod', 'Job').map(({ metadata }) => metadata.name)).toEqual(['a', 'a']);
  expect([...file.skippedKinds]).toEqual(['Secret']);
});

test('an unknown field is reported with the objects that have it', () => {
  const spec = { containers: [{ name: 'a', requests: {} }], nodeSelector: { a: 'b' } };
  const pods = [object('Pod', 'a', { spec }), object('Pod', 'b', { spec })];
  expect([...fileOf('all', ...pods).unknownFields]).toEqual([
    ['spec.containers[0].requests', ['the Pod a', 'the Pod b']],
  ]);
  expect(fileOf('needed', ...pods).unknownFields.size).toBe(0);
});

test.for<[object, string]>([
  [{ metadata: { name: 'a' } }, 'has no `kind`'],
  [{ kind: 'Pod' }, 'needs a `metadata.name`'],
  [object('Node', 'first'), 'already a Node called first'],
  [{ kind: 'Node', metadata: { name: 'first', namespace: 'default' } }, 'already a Node called first'],
  [object('Pod', 'a', { spec: [] }), '`spec` should be an object'],
  [object('Pod', 'a', { spec: { containers: {} } }), '`spec.containers` should be a list'],
  [object('Pod', 'a', { spec: { priority: '1' } }), '`spec.priority` should be a number'],
  [object('Pod', 'a', { spec: { hostNetwork: 1 } }), '`spec.hostNetwork` should be true or false'],
  [object('Pod', 'a', { spec: { nodeName: [] } }), '`spec.nodeName` should be a single value'],
  [object('Pod', 'a', { spec: { overhead: { cpu: 'a' } } }), '`spec.overhead.cpu` should be a quantity'],
])('ClusterFile rejects the invalid object %j', ([wrong, message]) => {
  expect(() => fileOf('needed', object('Node', 'first'), wrong)).toThrow(
    expect.objectContaining({ line: 7, message: expect.stringContaining(message) }),
  );
});

test.for([
  ['Node', 200],
  ['Pod', 5_000],
] as const)('ClusterFile limits the number of %s objects to %i', ([kind, limit]) => {
  const file = fileOf(
    'needed',
    object('Service', 'a'),
    ...Array.from({ length: limit }, (_, at) => object(kind, `a${at}`)),
  );
  expect(() => file.add(object(kind, 'b'))).toThrow('up to 200 nodes');
});

test('a label called __proto__ is dropped', () => {
  const node = JSON.parse('{"kind": "Node", "metadata": {"name": "a", "labels": {"__proto__": {"b": "c"}}}}');
  expect(fileOf('needed', node).ofKind<KubeObject>('Node')[0]?.metadata.labels).toEqual({});
});

test('a large file of Pods isn’t read beyond the limit', () => {
  const pods = Array.from({ length: 5_001 }, (_, at) => `- kind: Pod\n  metadata:\n    name: a${at}\n`);
  expect(() => readClusterFile(`kind: List\nitems:\n${pods.join('')}- a: b\n- a: b: c\n- a: b`)).toThrow(
    '5,000 Pods',
  );
});

test('a large file of nodes isn’t read beyond the limit', () => {
  const nodes = (count: number): string =>
    `kind: List\nitems:\n${Array.from({ length: count }, (_, at) => `- kind: Node\n  metadata:\n    name: a${at}\n`).join('')}#${' '.repeat(30_000)}\n`;
  expect(readClusterFile(nodes(200)).objects.size).toBe(200);
  expect(() => readClusterFile(`${nodes(202)}- a: b: c\n---\na: b: c`)).toThrow('up to 200 nodes');
});

const ports = [{ containerPort: 80 }];
const limited = { resources: { limits: { cpu: '2', memory: '1' }, requests: { cpu: '1' } }, ports };
const filled = {
  resources: { ...limited.resources, requests: { cpu: '1', memory: '1' } },
  ports: [{ containerPort: 80, hostPort: 80 }],
};
const [inDefault, withUid] = [
  { name: 'a', namespace: 'default' },
  { name: 'a', namespace: 'default', uid: 'default/a' },
];

test.for<[string, object, object]>([
  ['Pod', {}, { metadata: withUid, spec: { containers: [] } }],
  ['Pod', { spec: { containers: [{ ports }, {}] } }, { metadata: withUid }],
  [
    'Pod',
    { spec: { hostNetwork: true, containers: [{}], initContainers: [limited] } },
    { metadata: withUid, spec: { hostNetwork: true, containers: [{}], initContainers: [filled] } },
  ],
  ['Pod', { metadata: { name: 'a', namespace: 'b', uid: 'c' }, spec: { containers: [limited] } }, {}],
  ['Node', {}, { spec: {} }],
  [
    'Node',
    { status: { capacity: { cpu: '1' } } },
    { spec: {}, status: { capacity: { cpu: '1' }, allocatable: { cpu: '1' } } },
  ],
  ['Node', { spec: {}, status: { capacity: { cpu: '2' }, allocatable: { cpu: '1' } } }, {}],
  ['PersistentVolume', { spec: {}, status: { capacity: {} } }, {}],
  ['StorageClass', {}, { volumeBindingMode: 'Immediate' }],
  [
    'Event',
    { regarding: { name: 'b' }, note: 'c', eventTime: '1', series: { lastObservedTime: '2' } },
    {
      metadata: inDefault,
      involvedObject: { name: 'b' },
      message: 'c',
      firstTimestamp: '1',
      lastTimestamp: '2',
    },
  ],
  [
    'Event',
    { deprecatedFirstTimestamp: '1', deprecatedLastTimestamp: '2' },
    { metadata: inDefault, involvedObject: {}, message: '', firstTimestamp: '1', lastTimestamp: '2' },
  ],
])('a %s with %j gets the API server’s defaults', ([kind, fields, added]) => {
  const actual = structuredClone(object(kind, 'a', fields)) as KubeObject;
  setDefaults(actual);
  expect(actual).toEqual(object(kind, 'a', { ...fields, ...added }));
});
