/** Bindings and reviews can only be created, so each of these kinds has a single path. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';

test.for([
  ['GET', '/api/v1/namespaces/default/bindings/a', 404],
  ['DELETE', '/api/v1/namespaces/default/bindings/a', 404],
  ['POST', '/api/v1/bindings', 404],
  ['GET', '/apis/authentication.k8s.io/v1/tokenreviews/a', 404],
  ['PATCH', '/apis/authorization.k8s.io/v1/subjectaccessreviews/a', 404],
  ['GET', '/api/v1/namespaces/default/bindings', 405],
  ['GET', '/apis/authentication.k8s.io/v1/tokenreviews', 405],
] as const)('%s %s gets %i', async ([method, path, status]) => {
  expect((await new Cluster().request({ method, path })).status).toBe(status);
});

test('kubectl apply of a Binding binds the Pod, but prints an error about the response', async () => {
  const cluster = new Cluster();
  await cluster.kubectl(`run manual --image nginx --overrides '{"spec":{"schedulerName":"nobody"}}'`);
  const binding = 'apiVersion: v1\nkind: Binding\nmetadata: {name: manual}\ntarget: {name: node-2}';
  const { stderr } = await cluster.kubectl('apply -f a.yaml', { files: { 'a.yaml': binding } });
  expect(stderr).toBe('error: object does not implement the Object interfaces\n');
  expect(cluster.pod('manual')?.spec.nodeName).toBe('node-2');
});
