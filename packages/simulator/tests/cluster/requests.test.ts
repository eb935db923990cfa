import { expect, test } from 'vitest';
import { Cluster, display, host } from '#engine';

test('cluster.requests lists the matching API requests, with their user, verb and status', async () => {
  const cluster = new Cluster();
  await cluster.kubectl('run nginx --image nginx');
  await cluster.until({ pod: 'nginx', phase: 'Running' });
  const since = cluster.now;
  await cluster.kubectl('get pod nginx --as jane');
  const certificate = { commonName: 'sam', organizations: [], issuer: 'sam' };
  await cluster.request({ method: 'GET', path: '/version' }, { certificate });

  expect((await cluster.requests({ client: 'kubectl' })).requests).toMatchObject([
    { user: 'kubernetes-admin', verb: 'create', resource: 'pods', status: 201 },
    { user: 'jane', verb: 'get', name: 'nginx', status: 403 },
  ]);
  expect((await cluster.requests({ resource: 'pods/binding' })).requests).toMatchObject([
    { client: 'kube-scheduler', user: 'system:kube-scheduler' },
  ]);
  expect((await cluster.requests({ client: 'kubectl', since })).requests).toHaveLength(1);

  const shown: string[] = [];
  host.output = (_view, text) => void shown.push(text);
  display(await cluster.requests({ client: 'program' }), await cluster.requests({ user: 'sam' }));
  expect(shown).toEqual([
    'user     request       status\nunknown  GET /version  401',
    'No such request reached the API server.',
  ]);
});

test('cluster.requests throws on a misspelled filter', () => {
  expect(() => new Cluster().requests({ usr: 'jane' } as never)).toThrow(/usr/);
});
