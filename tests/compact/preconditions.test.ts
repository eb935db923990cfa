/** Tests that a write on the compact cluster only reaches the Pod that it's meant for. */
import { expect, test } from 'vitest';
import { Client } from '../../src/compact/cluster/client.ts';
import type { Pod } from '../../src/compact/cluster/objects.ts';
import { PodRegistry } from '../../src/compact/cluster/pod-registry.ts';
import { clusterServer, SortedStore } from '../../src/compact/cluster/server.ts';
import { headers } from '../../src/compact/status.ts';
import { columnsByKind } from '../../src/compact/tables.ts';

const PATH = '/namespaces/default/pods/web';
const spec = { containers: [{ name: 'web', image: 'nginx' }] };
const earlier = { name: 'web', uid: 'pod-1' };
const WRONG_UID = 'Precondition failed: UID in precondition: pod-1, UID in object meta: pod-2';

/** Starts a server whose Pod `web` has replaced an earlier one. */
async function startWithSecondPod(mutate: (pod: Pod) => void = () => {}) {
  const store = new SortedStore();
  const server = clusterServer(new PodRegistry(store, { mutate, validate() {} }), columnsByKind);
  const api = new Client('http://127.0.0.1', server);
  const pod = { kind: 'Pod', metadata: { name: 'web' }, spec };
  await api.create(pod);
  await api.delete(pod);
  await api.create(pod);
  return { store, server, api };
}

test.each<[string, string, object, string]>([
  ['PUT', '', { metadata: earlier, spec }, WRONG_UID],
  ['PUT', '/status', { metadata: earlier, status: { phase: 'Running' } }, WRONG_UID],
  ['POST', '/binding', { metadata: earlier, target: { name: 'node-1' } }, WRONG_UID],
  ['DELETE', '', { preconditions: { uid: 'pod-1' } }, WRONG_UID],
  ['DELETE', '', { preconditions: { resourceVersion: '1' } }, 'ResourceVersion in precondition: 1'],
  ['PATCH', '', { metadata: earlier }, 'metadata.uid: field is immutable'],
  ['PUT', '/status', { metadata: { name: 'shop' }, status: {} }, 'does not match the name on the URL'],
])('%s web%s with %j is refused', async (method, part, body, expected) => {
  const { store, server } = await startWithSecondPod();
  const init = { method, headers, body: JSON.stringify(body) };
  const response = await server(new Request(`http://127.0.0.1/api/v1${PATH}${part}`, init));
  expect((await response.json()).message).toContain(expected);
  expect(store.revision).toBe(3);
});

test('api.bind leaves a later Pod of the same name alone', async () => {
  const { store, api } = await startWithSecondPod();
  await api.bind({ kind: 'Pod', metadata: earlier }, { name: 'node-1' });
  expect(store.get('pods/web')?.spec?.nodeName).toBeUndefined();
});

test('an update keeps the uid and the namespace that mutate leaves out', async () => {
  const { store, api } = await startWithSecondPod((pod) => {
    pod.metadata = { name: pod.metadata.name, labels: pod.metadata.labels };
  });
  await api.send('PATCH', PATH, { metadata: { labels: { team: 'web' } } });
  const expected = { uid: 'pod-2', namespace: 'default', labels: { team: 'web' } };
  expect(store.get('pods/web')?.metadata).toMatchObject(expected);
});
