/** Tests the metadata that the server sets after mutating admission. The values are from kube-apiserver 1.34.3. */
import { expect, test } from 'vitest';
import { Cluster } from '../../src/index.ts';

const LONG_AGO = '2020-01-01T00:00:00Z';
const UUID = /^[\da-f-]{36}$/;

/** A cluster with a hook that sets one field of the metadata. An empty value clears the field. */
function withHook(resource: string, operation: 'CREATE' | 'UPDATE', field: string, value: unknown): Cluster {
  const rules = [{ operations: [operation], apiGroups: ['*'], resources: [resource] }];
  const review = () => ({
    allowed: true,
    patch: [{ op: 'add' as const, path: `/metadata/${field}`, value }],
  });
  return new Cluster({ nodes: [], admission: { mutating: [{ name: 'tidy.example.com', rules, review }] } });
}

const createPod = 'run web --image nginx -o json';
const createRole = 'create clusterrole web --verb get --resource pods -o json';

test.each<[string, unknown, unknown]>([
  ['namespace', '', 'default'],
  ['uid', 'shop-1', expect.stringMatching(UUID)],
  ['creationTimestamp', LONG_AGO, expect.not.stringContaining(LONG_AGO)],
  ['selfLink', '/shop', undefined],
])('a new Pod doesn’t keep the %s %j from a hook', async (field, value, expected) => {
  const { stdout } = await withHook('pods', 'CREATE', field, value).kubectl(createPod);
  expect(JSON.parse(stdout).metadata[field]).toEqual(expected);
});

test('a cluster-scoped object loses the namespace that a hook sets', async () => {
  const { stdout } = await withHook('clusterroles', 'CREATE', 'namespace', 'shop').kubectl(createRole);
  expect(JSON.parse(stdout).metadata.namespace).toBeUndefined();
});

const label = 'label deployment web a=b';
const scale = 'scale deployment web --replicas 1';
const token = 'create token default';

test.each<[string, string, string, unknown, string]>([
  [createPod, 'pods', 'namespace', 'kube-system', 'does not match the namespace sent on the request'],
  [createRole, 'clusterroles', 'generation', -1, 'must be greater than or equal to 0'],
  [label, 'deployments', 'namespace', '', 'web labeled'],
  [label, 'deployments', 'namespace', 'kube-system', 'does not match the namespace sent on the request'],
  [label, 'deployments', 'uid', 'shop-1', 'field is immutable'],
  [label, 'deployments', 'name', '', 'Invalid value: "": field is immutable'],
  [scale, 'deployments/scale', 'namespace', '', 'metadata.namespace: Required value'],
  [scale, 'deployments/scale', 'uid', 'shop-1', 'UID in precondition: shop-1'],
  [scale, 'deployments/scale', 'resourceVersion', '1', 'the object has been modified'],
  [token, 'serviceaccounts/token', 'namespace', 'kube-system', 'must match the service account namespace'],
])(
  '`%s` with a hook for %s that sets the %s to %j prints %j',
  async (line, resource, field, value, expected) => {
    const cluster = withHook(
      resource,
      resource.startsWith('deployments') ? 'UPDATE' : 'CREATE',
      field,
      value,
    );
    await cluster.kubectl('create deployment web --image nginx --replicas 0');
    const { stdout, stderr } = await cluster.kubectl(line);
    expect(stdout + stderr).toContain(expected);
  },
);
