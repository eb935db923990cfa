/** Tests the `scale` subresource. Upstream: pkg/registry/apps/deployment/storage in 1.36.4. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';
import type { ApiStatus } from '../../src/api/status.ts';
import { jsonPatch, merge, testServer } from './server.ts';
import { smallObjects } from './small-objects.ts';

const kinds = [
  ['apps/v1 Deployment', 'deployments'],
  ['apps/v1 ReplicaSet', 'replicasets'],
  ['apps/v1 StatefulSet', 'statefulsets'],
  ['v1 ReplicationController', 'replicationcontrollers'],
] as const;

test.each(kinds)(
  'the scale subresource of %s reads and changes only the replica count',
  async (name, plural) => {
    const [apiVersion = '', kind] = name.split(' ');
    const { sim, send } = testServer();
    await sim.call('scale', async () => {
      const path = `/${apiVersion === 'v1' ? 'api' : 'apis'}/${apiVersion}/namespaces/default/${plural}`;
      await send('POST', path, { apiVersion, kind, metadata: { name: 'x' }, ...smallObjects[name] });
      const { body } = await send('GET', `${path}/x/scale`);
      expect(body).toMatchObject({
        kind: 'Scale',
        apiVersion: 'autoscaling/v1',
        metadata: { name: 'x', namespace: 'default' },
        spec: { replicas: 1 },
        status: { replicas: 0, selector: 'app=x' },
      });
      const scale = body as { metadata: { resourceVersion: string; uid: string } };
      const put = await send('PUT', `${path}/x/scale`, { ...scale, spec: { replicas: 3 } });
      expect(put.body).toMatchObject({ kind: 'Scale', spec: { replicas: 3 } });
      expect((await send('GET', `${path}/x`)).body).toMatchObject({
        metadata: { generation: 2 },
        spec: { replicas: 3, template: { spec: { containers: [{ name: 'c' }] } } },
      });
      const old = await send('PUT', `${path}/x/scale`, { ...scale, spec: { replicas: 4 } });
      expect((old.body as ApiStatus).reason).toBe('Conflict');
      const patched = await send('PATCH', `${path}/x/scale`, { spec: { replicas: 5 } }, merge);
      expect(patched.body).toMatchObject({ spec: { replicas: 5 } });
      const operation = [{ op: 'replace', path: '/spec/replicas', value: -1 }];
      const negative = await send('PATCH', `${path}/x/scale`, operation, jsonPatch);
      expect((negative.body as ApiStatus).message).toBe(
        'Scale.autoscaling "x" is invalid: spec.replicas: Invalid value: -1: must be greater than or equal to 0',
      );
    });
  },
);

test('the scale subresource has its own table columns, and rejects POST', async () => {
  const { sim, send } = testServer();
  await sim.call('scale', async () => {
    const path = '/apis/apps/v1/namespaces/default/deployments';
    await send('POST', path, {
      ...{ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'x' } },
      ...smallObjects['apps/v1 Deployment'],
    });
    const headers = { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io' };
    const { body } = await send('GET', `${path}/x/scale`, undefined, { headers });
    expect(body).toMatchObject({ kind: 'Table', rows: [{ cells: ['x', 1, 0, expect.any(String)] }] });
    expect((await send('POST', `${path}/x/scale`, {})).status).toBe(405);
  });
});

const RULES = `[{apiGroups: [apps], apiVersions: [v1], operations: [UPDATE], resources: [deployments, deployments/scale]}]`;
const guard = (kind: string): string =>
  `---\napiVersion: admissionregistration.k8s.io/v1\nkind: ${kind}\nmetadata: {name: guard}`;
const webhook = (kind: string, selector: string): string => `${guard(`${kind}WebhookConfiguration`)}
webhooks:
  - name: guard.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    clientConfig: {service: {namespace: default, name: missing}}
    objectSelector: ${selector}
    rules: ${RULES}`;
const policy = (
  policySelector: string,
  bindingSelector: string,
): string => `${guard('ValidatingAdmissionPolicy')}
spec: {matchConstraints: {objectSelector: ${policySelector}, resourceRules: ${RULES}}, validations: [{expression: 'false'}]}
${guard('ValidatingAdmissionPolicyBinding')}
spec: {policyName: guard, validationActions: [Deny], matchResources: {objectSelector: ${bindingSelector}}}`;
const WITH_LABEL = '{matchLabels: {app: shop}}';
const WITHOUT_LABEL = '{matchExpressions: [{key: app, operator: DoesNotExist}]}';

test.each([
  ['a validating webhook', webhook('Validating', WITH_LABEL), { annotate: 1, scale: 0 }],
  ['a mutating webhook', webhook('Mutating', WITH_LABEL), { annotate: 1, scale: 0 }],
  ['a policy', policy(WITH_LABEL, '{}'), { annotate: 1, scale: 0 }],
  ['a binding', policy('{}', WITH_LABEL), { annotate: 1, scale: 0 }],
  ['a webhook that exempts the workload', webhook('Validating', WITHOUT_LABEL), { annotate: 0, scale: 1 }],
])(
  'on kubectl scale, the objectSelector of %s doesn’t see the Deployment’s labels',
  async (_, stdin, exitCodes) => {
    const cluster = new Cluster({ nodes: 1 });
    await cluster.kubectl('create deployment shop --image=nginx --replicas=0');
    await cluster.kubectl('create -f -', { stdin });
    await cluster.sleep('3s');
    expect({
      annotate: (await cluster.kubectl('annotate deployment shop note=hello')).exitCode,
      scale: (await cluster.kubectl('scale deployment shop --replicas=3')).exitCode,
    }).toEqual(exitCodes);
  },
);
