/** Replays real clients' requests against our server. `RECORD=1 npm run interop` records them. */
// @module-tag slow
import { expect, test } from 'vitest';
import type { Pod } from '#engine';
import { replay } from './replay.ts';
import { CONFIG_MAPS, PODS, startTestServer } from './served.ts';

test('kubectl applies, edits and explains objects', async () => {
  const server = await startTestServer();
  await replay('kubectl-objects', server);
  expect(await server.admin.get(`${CONFIG_MAPS}/settings`)).toMatchObject({
    metadata: { labels: { team: 'web' } },
    data: { color: 'green', size: 'large' },
  });
});

test('kubectl reads logs, runs commands, copies files and forwards ports', async () => {
  const output = await replay('kubectl-containers', await startTestServer());
  for (const text of [
    'ready for start up',
    'héllo true',
    'héllo false',
    'exit code: 3',
    'copied text',
    'answer 42',
  ])
    expect(output).toContain(text);
  expect(output.match(/<title>Welcome to nginx/g)).toHaveLength(2);
});

test('client-go writes in protobuf, runs informers and becomes the leader', async () => {
  const server = await startTestServer();
  await replay('client-go', server);
  expect(await server.admin.get(`${CONFIG_MAPS}/settings`)).toMatchObject({
    data: { color: 'blue', size: 'large' },
  });
});

test('kube-scheduler binds a Pod that fits, and marks another as Unschedulable', async () => {
  const server = await startTestServer(['--without=scheduler']);
  await replay('kube-scheduler', server);
  expect((await server.admin.get<Pod>(`${PODS}/nginx`)).spec.nodeName).toBe('node-1');
  expect((await server.admin.get<Pod>(`${PODS}/picky`)).status.conditions).toMatchObject([
    { reason: 'Unschedulable' },
  ]);
});

test('kube-controller-manager runs a Deployment and a Job, and deletes a namespace', async () => {
  const server = await startTestServer(['--without=controllers']);
  await replay('kube-controller-manager', server);
  expect(await server.admin.get('/apis/apps/v1/namespaces/default/deployments/web')).toMatchObject({
    status: { availableReplicas: 2 },
  });
  expect(await server.admin.get('/api/v1/namespaces/brief')).toMatchObject({ code: 404 });
});
