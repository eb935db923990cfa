/** Tests the values that a MutatingAdmissionPolicy's JSONPatch can add: typed objects and unknown fields. */
import { expect, test } from 'vitest';
import { createClusterWith } from '../controllers/test-cluster.ts';

async function runWith(path: string, value: string, failurePolicy = 'Fail'): Promise<string> {
  const head = 'apiVersion: admissionregistration.k8s.io/v1, metadata: {name: add}';
  const rule = '{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}';
  const expression = JSON.stringify(`[JSONPatch{op: "add", path: "${path}", value: ${value}}]`);
  const mutation = `{patchType: JSONPatch, jsonPatch: {expression: ${expression}}}`;
  const cluster = await createClusterWith(
    `{${head}, kind: MutatingAdmissionPolicy, spec: {matchConstraints: {resourceRules: [${rule}]}, failurePolicy: ${failurePolicy}, reinvocationPolicy: Never, mutations: [${mutation}]}}`,
    `{${head}, kind: MutatingAdmissionPolicyBinding, spec: {policyName: add}}`,
  );
  await cluster.sleep('5s');
  const { stdout, stderr } = await cluster.kubectl(`run web --image=nginx -o jsonpath='{..runAsUser}'`);
  return stdout + stderr;
}

const container = (list: string, context = `Object.spec.${list}.securityContext`): string =>
  `Object.spec.${list}{name: "logs", image: "busybox", securityContext: ${context}{runAsUser: 1000}}`;

test.each([
  ['/spec/containers/-', container('containers')],
  ['/spec/initContainers', `[${container('initContainers')}]`],
  ['/spec/securityContext', 'Object.spec.securityContext{runAsUser: 1000}'],
])('a mutating policy can add a typed object at %s', async (path, value) => {
  expect(await runWith(path, value)).toBe('1000');
});

test('a nested object’s type name must match its field path', async () => {
  expect(await runWith('/spec/containers/-', container('containers', 'Object.other'))).toContain(
    'unexpected type name "Object.other", expected "Object.spec.containers.securityContext"',
  );
});

test.each([
  ['/spec/containers/0/imagePullpolicy', '"Never"', 'unknown field "spec.containers[0].imagePullpolicy"'],
  ['/metadata/label', '{"a": "b"}', 'unknown field "metadata.label"'],
  [
    '/spec/securityContext',
    '{"user": 1, "group": 1}',
    'unknown field "spec.securityContext.group", unknown field "spec.securityContext.user"',
  ],
])('an unknown field at %s fails the request, whatever the failurePolicy', async (path, value, message) => {
  for (const failurePolicy of ['Fail', 'Ignore'])
    expect(await runWith(path, value, failurePolicy)).toBe(
      `Error from server (InternalError): Internal error occurred: strict decoding error: ${message}\n`,
    );
});
