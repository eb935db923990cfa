/** Tests the type-checking warnings in a ValidatingAdmissionPolicy's status. */
import { expect, test } from 'vitest';
import { Cluster, type KubeObject } from '#engine';
import { apply, controllerWrites, get } from './test-cluster.ts';

const policy = (spec: string): string => `
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: checked}
spec:
  ${spec.trim()}`;

const rule = (group: string, ...resources: string[]): string =>
  `matchConstraints: {resourceRules: [{apiGroups: ["${group}"], apiVersions: [v1], operations: [CREATE], resources: [${resources}]}]}`;

async function statusOf(cluster: Cluster): Promise<unknown> {
  await cluster.sleep('1s');
  const path = '/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies/checked';
  return (await get<KubeObject & { status: unknown }>(cluster, path)).status;
}

test('an undefined field in an expression gets the warning that the Kubernetes docs show', async () => {
  const cluster = new Cluster();
  await apply(
    cluster,
    policy(`
  ${rule('apps', 'replicasets', 'deployments')}
  validations: [{expression: "object.replicas > 1"}]`),
  );
  const error = (kind: string): string =>
    `apps/v1, Kind=${kind}: ERROR: <input>:1:7: undefined field 'replicas'\n | object.replicas > 1\n | ......^\n`;
  expect(await statusOf(cluster)).toEqual({
    observedGeneration: 1,
    typeChecking: {
      expressionWarnings: [
        {
          fieldRef: 'spec.validations[0].expression',
          warning: `${error('Deployment')}\n${error('ReplicaSet')}`,
        },
      ],
    },
  });
  await apply(
    cluster,
    policy(`
  ${rule('apps', 'deployments')}
  validations: [{expression: "object.spec.replicas > 1"}]`),
  );
  expect(await statusOf(cluster)).toEqual({ observedGeneration: 2 });
  expect(controllerWrites(cluster)).toEqual(
    Array(2).fill(
      'PATCH /apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies/checked/status 200',
    ),
  );
});

test.each([
  ['object.metadata.namespace == object.metadata.__namespace__', ''],
  ['object.spec.containers.all(c, c.image.startsWith("a"))', ''],
  ['object.metadata.labels["app"] == params.data["app"]', ''],
  ['object.metadata.__namespace__ == "a" && variables.names.size() > 0', ''],
  ['object.spec.containers[0].resources.limits["cpu"] == "1"', "undefined field 'limits'"],
  ['object.spec.containers[0].ports[0].containerPort == "80"', "applied to '(int, string)'"],
  ['params.dat.a == "b"', "undefined field 'dat'"],
  ['variables.names == [1]', "applied to '(list(string), list(int))'"],
])('in a policy for Pods, %s gets the warning "%s"', async (expression, warning) => {
  const cluster = new Cluster();
  await apply(
    cluster,
    policy(`
  ${rule('', 'pods')}
  paramKind: {apiVersion: v1, kind: ConfigMap}
  variables: [{name: names, expression: "object.spec.containers.map(c, c.name)"}]
  validations: [{expression: '${expression}'}]`),
  );
  const status = JSON.stringify(await statusOf(cluster));
  expect(status.includes('expressionWarnings')).toBe(warning !== '');
  expect(status).toContain(warning);
});

test('a rule with a wildcard resource isn’t type-checked', async () => {
  const cluster = new Cluster();
  await apply(
    cluster,
    policy(`
  ${rule('apps', '"*"')}
  validations: [{expression: "object.replicas > 1"}]`),
  );
  expect(await statusOf(cluster)).toEqual({ observedGeneration: 1, typeChecking: {} });
});
