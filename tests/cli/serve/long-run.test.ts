import { expect, onTestFinished, test } from 'vitest';
import type { KubeObject } from '#engine';
import { fastForwardCluster } from './fast-forward.ts';
import { CONFIG_MAPS } from './served.ts';

test('a long-running server discards old object versions and finished requests', async () => {
  const { clients, errors, send, skip } = await fastForwardCluster();
  onTestFinished(() => clients.close());
  const { body } = await send({ method: 'POST', path: CONFIG_MAPS, body: { metadata: { name: 'a' } } });
  const { resourceVersion = '' } = (body as KubeObject).metadata;
  const listAsItWas = () =>
    send({ method: 'GET', path: CONFIG_MAPS, query: { resourceVersion, resourceVersionMatch: 'Exact' } });
  await skip('4m');
  expect(await listAsItWas()).toMatchObject({ status: 200 });
  await skip('7m');
  expect(clients.injections.length).toBeLessThanOrEqual(1);
  expect(await listAsItWas()).toMatchObject({ status: 410 });
  expect(errors).toEqual([]);
});
