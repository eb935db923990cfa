/** Run this with `node --test`. Copy it to test your rules. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { apiServer } from '../../../../src/compact/api-server.ts';
import { Client } from '../../../../src/compact/client.ts';
import { startParts } from '../../../../src/compact/parts.ts';
import { Store } from '../../../../src/compact/store.ts';

test('nginx gets a node, and runs', async () => {
  // A whole cluster, without a port and without Docker.
  const store = new Store();
  const server = apiServer(store);
  startParts(store, server);
  const api = new Client('http://small', server);

  await api.create({
    kind: 'Pod',
    metadata: { name: 'nginx', labels: { run: 'nginx' } },
    spec: { containers: [{ name: 'nginx', image: 'nginx' }] },
  });

  const nginx = () => store.get('pods/nginx');
  await until(() => nginx()?.status?.phase === 'Running');
  assert.match(nginx()?.spec?.nodeName ?? '', /^node-/);
});

/** The parts need a moment to react. */
async function until(isDone: () => boolean): Promise<void> {
  for (let tries = 0; tries < 200 && !isDone(); tries++)
    await sleep(10);
  assert.ok(isDone(), `Gave up waiting for ${isDone}`);
}
