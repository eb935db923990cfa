/** Tests PodStore, which answers API requests from the scheduler and its plugins during a comparison. */
import { expect, test } from 'vitest';
import type { Pod } from '#engine';
import type { ApiRequest } from '../../../src/api/client/client.ts';
import { Simulation } from '../../../src/sim/simulation.ts';
import { PodStore } from '../../../src/workbench/comparison/pod-store.ts';
import { ownedBy, pod } from './objects.ts';

const WEB = '/api/v1/namespaces/default/pods/web';

function storeWithWeb() {
  const store = new PodStore(new Simulation(), []);
  store.put(
    pod('web', {}, { namespace: 'default', uid: 'first', ...ownedBy('ReplicaSet', 'web') }) as unknown as Pod,
  );
  const send = async (method: ApiRequest['method'], path: string, body?: object) =>
    (await store.roundTrip({ method, path, body })).body;
  return { store, send, web: () => store.pods.get('default/web') };
}

test('a nominated node lasts until the scheduler clears it, or binds the Pod', async () => {
  const { send, web } = storeWithWeb();
  const statusAfter = async (status?: object) => {
    await send('PATCH', `${WEB}/status`, status && { status });
    return web()?.status;
  };
  const nominated = { phase: 'Pending', nominatedNodeName: 'a1' };
  for (const status of [{ nominatedNodeName: 'a1' }, { conditions: [] }, undefined])
    expect(await statusAfter(status)).toEqual(nominated);
  expect(await statusAfter({ nominatedNodeName: '' })).toEqual({ phase: 'Pending' });
  await statusAfter(nominated);
  await send('POST', `${WEB}/binding`, { target: { name: 'a2' } });
  expect([web()?.spec.nodeName, web()?.status]).toEqual(['a2', { phase: 'Pending' }]);
});

test('PodStore allows reading Pods and creating Events, and rejects unsupported requests', async () => {
  const { send, web } = storeWithWeb();
  expect(await send('GET', WEB)).toBe(web());
  expect(await send('GET', '/api/v1/pods')).toEqual({ metadata: { resourceVersion: '1' }, items: [web()] });
  expect(await send('POST', '/apis/events.k8s.io/v1/namespaces/default/events', { note: 'a' })).toEqual({
    note: 'a',
  });
  await expect(send('PUT', WEB, {})).rejects.toThrow('can only read, bind and delete Pods');
  await expect(send('POST', '/api/v1/nodes', {})).rejects.toThrow('not found');
  await expect(send('GET', WEB.replace('pods', 'secrets'))).rejects.toThrow('secrets "web" not found');
});

test('the Binding of a preempted Pod doesn’t bind its replacement', async () => {
  const { send, web } = storeWithWeb();
  await send('DELETE', WEB);
  await send('POST', `${WEB}/binding`, { metadata: { uid: 'first' }, target: { name: 'a1' } });
  expect(web()?.spec).not.toHaveProperty('nodeName');
});

test('repeated preemption by different Pods isn’t treated as an endless loop', async () => {
  const { store, send, web } = storeWithWeb();
  for (let number = 0; number < 20; number++) {
    await send('DELETE', WEB);
    store.put(pod(`web${number}`, {}, { namespace: 'default' }) as unknown as Pod);
    await send('POST', `${WEB}${number}/binding`, { target: { name: 'a1' } });
  }
  expect(web()).toBeDefined();
});
