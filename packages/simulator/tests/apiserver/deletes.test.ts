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
