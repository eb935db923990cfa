/**
 * Tests parsing a pasted manifest, choosing a cluster that fits it, and finding mismatches such as a
 * misspelled reference. None of this runs a cluster.
 */
import { expect, test } from 'vitest';
import { fitCluster } from '../../../src/explain/manifest/fit.ts';
import { lineOf, parseFieldPath } from '../../../src/explain/manifest/lines.ts';
import { findMismatches } from '../../../src/explain/manifest/mismatches.ts';
import { readManifest } from '../../../src/explain/manifest/read.ts';
import { NGINX, pastedInput, pod, podRbacDocuments, service } from '../story/manifests.ts';

const POD =
  'apiVersion: v1\nkind: Pod\nmetadata:\n  name: web\nspec:\n  containers:\n  - name: web\n    image: nginx';
const objectsIn = (...documents: string[]) => readManifest(pastedInput(...documents).manifest ?? '').objects;
const nginxWith = (fields: string, spec = ''): string =>
  pod(`containers: [{name: web, image: nginx, ${fields}}], ${spec}`);
const object = (kind: string, metadata: string, rest = ''): string =>
  `{apiVersion: v1, kind: ${kind}, metadata: {${metadata}}, ${rest}}`;

test('lineOf finds a field’s line in pasted text with Markdown around it', () => {
  const manifest = readManifest(`Try this:\n\n\`\`\`yaml\n${POD}\n\`\`\``);
  expect(lineOf(manifest, { document: 0, path: parseFieldPath('spec.containers[0].image') })).toBe(11);
});

test.for<[string, string[], string]>([
  [
    'a Secret’s name',
    [nginxWith('envFrom: [{secretRef: {name: keys}}]'), object('Secret', 'name: key')],
    'Change `keys` to `key`',
  ],
  [
    'a Secret’s kind',
    [nginxWith('envFrom: [{secretRef: {name: keys}}]'), object('ConfigMap', 'name: keys')],
    'as a ConfigMap',
  ],
  [
    'a namespace',
    [nginxWith('', 'serviceAccountName: app'), object('ServiceAccount', 'name: app, namespace: kube-system')],
    'same `namespace`',
  ],
  [
    'a key',
    [
      nginxWith('env: [{name: A, valueFrom: {secretKeyRef: {name: db, key: pasword}}}]'),
      object('Secret', 'name: db', 'data: {password: ""}'),
    ],
    'Change `pasword` to `password`',
  ],
  ['a node’s label', [nginxWith('', 'nodeSelector: {kubernetes.io/os: Linux}')], 'Change `Linux` to `linux`'],
  ['a unit', [nginxWith('resources: {requests: {cpu: 500}}')], '`500m`'],
  ['a selector', [nginxWith(''), service('app: wbe', 'port: 80')], 'select `app=web`'],
  [
    'a port’s name',
    [nginxWith('ports: [{name: http, containerPort: 80}]'), service('app: web', 'port: 80, targetPort: web')],
    'to `http`',
  ],
  [
    'a port’s number',
    [nginxWith('ports: [{containerPort: 80}]'), service('app: web', 'port: 8080')],
    'to `80`',
  ],
])('a mistake in %s gets a suggested fix, and the cluster isn’t adapted to it', ([, documents, fix]) => {
  const objects = objectsIn(...documents);
  expect(findMismatches(objects)).toMatchObject([{ fixes: [expect.stringContaining(fix)] }]);
  expect(fitCluster(objects).assumptions).toEqual([]);
});

test.for<[string, string, string, RegExp]>([
  ['adds a label', 'app: web, role: leader', 'patch', /^That's fine if your app adds `role=leader`/],
  ['may only read Pods', 'app: web, role: leader', 'get', /select `app=web`/],
  ['has no label of the selector', 'role: leader', 'patch', /select `app=web`/],
  ['has nearly that label', 'app: web, apps: web', 'patch', /select `app=web`/],
])('a Service that selects nothing gets the right advice if the app %s', ([, selector, verb, fix]) => {
  const objects = objectsIn(nginxWith(''), service(selector, 'port: 80'), ...podRbacDocuments(verb));
  expect(findMismatches(objects)).toMatchObject([{ fixes: [expect.stringMatching(fix)] }]);
});

test('a headless Service can list a port that no container declares', () => {
  const headless = object(
    'Service',
    'name: web',
    'spec: {clusterIP: None, selector: {app: web}, ports: [{port: 7000}]}',
  );
  expect(findMismatches(objectsIn(nginxWith('ports: [{containerPort: 80}]'), headless))).toEqual([]);
});

test('fitCluster creates a missing Secret with the required keys, even if another has a similar name', () => {
  const reading = (name: string): string => `{name: A, valueFrom: {secretKeyRef: {name: ${name}, key: a}}}`;
  const objects = objectsIn(
    nginxWith(`env: [${reading('db-1')}, ${reading('db-2')}]`),
    object('Secret', 'name: db-1', 'data: {a: ""}'),
  );
  expect(findMismatches(objects)).toEqual([]);
  expect(fitCluster(objects).objects).toMatchObject([
    { metadata: { name: 'db-2' }, stringData: { a: 'stand-in' } },
  ]);
});

test('fitCluster spreads node pools over the given numbers of workers and zones', () => {
  const pools = ['a', 'b'].map((pool) => pod(`nodeSelector: {pool: ${pool}}, containers: [${NGINX}]`));
  const { nodes } = fitCluster(objectsIn(...pools), { workers: 4, zones: 2 }).options;
  const workers = typeof nodes === 'object' ? nodes.slice(1) : [];
  expect(
    workers.map(({ labels }) => `${labels?.['pool']} ${labels?.['topology.kubernetes.io/zone']}`),
  ).toEqual(['a zone-1', 'b zone-2', 'a zone-1', 'a zone-2']);
});

test('findMismatches and fitCluster ignore fields of the wrong type', () => {
  const fields = [
    'containers: x',
    'containers: [null]',
    `containers: [${NGINX}], volumes: {a: 1}, nodeSelector: 3`,
    'containers: [{name: a, image: 3, env: [x]}]',
  ];
  for (const objects of fields.map((each) => objectsIn(pod(each), service('app: web', 'port: 80'))))
    expect([findMismatches(objects), fitCluster(objects).assumptions]).toEqual([[], []]);
});
