/** Tests the controllers for aggregated ClusterRoles and for service account token Secrets. */
import { expect, test } from 'vitest';
import { Cluster, type Secret } from '#engine';
import { apply, controllerWrites, get } from './test-cluster.ts';

const role = (name: string, rest: string): string => `
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: ${name}${rest}`;

test('an aggregated ClusterRole gets the rules of the roles it selects, including new ones', async () => {
  const cluster = new Cluster();
  await apply(
    cluster,
    role('monitoring', '}\naggregationRule: {clusterRoleSelectors: [{matchLabels: {monitoring: "true"}}]}'),
    role(
      'pods',
      ', labels: {monitoring: "true"}}\nrules: [{apiGroups: [""], resources: [pods], verbs: [get]}]',
    ),
  );
  await cluster.sleep('1s');
  const rules = async (name: string): Promise<string> =>
    (await cluster.kubectl(`get clusterrole ${name} -o jsonpath={.rules[*].resources}`)).stdout;
  expect(await rules('monitoring')).toBe('["pods"]');
  await apply(
    cluster,
    role(
      'crontabs',
      ', labels: {rbac.authorization.k8s.io/aggregate-to-view: "true"}}\nrules: [{apiGroups: [stable.example.com], resources: [crontabs], verbs: [get]}]',
    ),
  );
  await cluster.sleep('1s');
  expect(await rules('view')).toContain('"crontabs"');
  // `edit` has the rules of `view`, and `admin` those of `edit`.
  expect(controllerWrites(cluster)).toEqual([
    'PATCH /apis/rbac.authorization.k8s.io/v1/clusterroles/monitoring 200',
    ...['view', 'edit', 'admin'].map(
      (name) => `PATCH /apis/rbac.authorization.k8s.io/v1/clusterroles/${name} 200`,
    ),
  ]);
});

test("a service account's token Secret is filled in, and deleted with the account", async () => {
  const cluster = new Cluster();
  await cluster.kubectl('create serviceaccount build-robot');
  await apply(
    cluster,
    `
apiVersion: v1
kind: Secret
metadata: {name: build-robot-secret, annotations: {kubernetes.io/service-account.name: build-robot}}
type: kubernetes.io/service-account-token`,
  );
  await cluster.sleep('1s');
  const path = '/api/v1/namespaces/default/secrets/build-robot-secret';
  const { data = {} } = await get<Secret>(cluster, path);
  expect(Object.keys(data)).toEqual(['ca.crt', 'namespace', 'token']);
  const token = atob(data['token'] ?? '');
  const { body } = await cluster.request(
    {
      method: 'POST',
      path: '/apis/authentication.k8s.io/v1/selfsubjectreviews',
      headers: { authorization: `Bearer ${token}` },
      body: { kind: 'SelfSubjectReview', apiVersion: 'authentication.k8s.io/v1', metadata: {} },
    },
    {},
  );
  expect(body).toMatchObject({
    status: { userInfo: { username: 'system:serviceaccount:default:build-robot' } },
  });
  await cluster.kubectl('delete serviceaccount build-robot');
  await cluster.sleep('1s');
  expect(await get(cluster, path)).toMatchObject({ reason: 'NotFound' });
});
