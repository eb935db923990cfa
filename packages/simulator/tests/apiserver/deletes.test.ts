import { expect, test } from 'vitest';
import { Cluster } from '#engine';

test('a delete succeeds despite concurrent patches', async () => {
  const cluster = new Cluster();
  const path = '/api/v1/namespaces/default/configmaps';
  const metadata = { name: 'busy' };
  const body = { apiVersion: 'v1', kind: 'ConfigMap', metadata };
  await cluster.request({ method: 'POST', path, body });
  const headers = { 'content-type': 'application/merge-patch+json' };
  const changes = Array.from({ length: 12 }, (_, n) =>
    cluster.request({ method: 'PATCH', path: `${path}/busy`, headers, body: { data: { n: `${n}` } } }),
  );
  const { status } = await cluster.request({ method: 'DELETE', path: `${path}/busy` });
  await Promise.all(changes);
  expect(status).toBe(200);
  expect((await cluster.request({ method: 'GET', path: `${path}/busy` })).status).toBe(404);
});

/** Creates an object with a finalizer, deletes it, and returns a function that posts it again. */
async function whileDeleting(path: string, fields: object) {
  const cluster = new Cluster();
  const post = async (metadata: object = {}, query = {}) => {
    const body = { ...fields, metadata: { name: 'box', finalizers: ['example.com/hold'], ...metadata } };
    return (await cluster.request({ method: 'POST', path, query, body })).body;
  };
  await post();
  const before = await post();
  await cluster.request({ method: 'DELETE', path: `${path}/box` });
  return { before, post };
}

const PODS = '/api/v1/namespaces/default/pods';
const POD = { apiVersion: 'v1', kind: 'Pod', spec: { containers: [{ name: 'box', image: 'nginx' }] } };

test.each([
  ['pods', PODS, POD],
  ['namespaces', '/api/v1/namespaces', { apiVersion: 'v1', kind: 'Namespace' }],
  [
    'roles.rbac.authorization.k8s.io',
    '/apis/rbac.authorization.k8s.io/v1/namespaces/default/roles',
    { apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'Role' },
  ],
])(
  'AlreadyExists for %s says whether the object is being deleted, also in a dry run',
  async (name, path, fields) => {
    const { before, post } = await whileDeleting(path, fields);
    expect(before).toMatchObject({ message: `${name} "box" already exists` });
    for (const query of [{}, { dryRun: 'All' }])
      expect(await post({}, query)).toMatchObject({
        code: 409,
        reason: 'AlreadyExists',
        message: `object is being deleted: ${name} "box" already exists`,
      });
  },
);

test('AlreadyExists blames generateName if the new object has one', async () => {
  const { post } = await whileDeleting(PODS, POD);
  expect(await post({ generateName: 'box-' })).toMatchObject({
    message:
      'object is being deleted: pods "box" already exists, the server was not able to generate a unique name for the object',
    details: { name: 'box', kind: 'pods', retryAfterSeconds: 1 },
  });
});

test.each([
  [{ clusterIP: '10.96.0.50', ports: [{ port: 80 }] }, 'provided IP is already allocated', 'AlreadyExists'],
  [
    { type: 'NodePort', ports: [{ port: 80, nodePort: 30080 }] },
    'provided port is already allocated',
    'Invalid',
  ],
])('a Service that’s being deleted still holds the address in %j', async (spec, message, dryRunReason) => {
  const { post } = await whileDeleting('/api/v1/namespaces/default/services', {
    apiVersion: 'v1',
    kind: 'Service',
    spec,
  });
  expect(await post()).toMatchObject({ reason: 'Invalid', message: expect.stringContaining(message) });
  expect(await post({}, { dryRun: 'All' })).toMatchObject({ reason: dryRunReason });
});
