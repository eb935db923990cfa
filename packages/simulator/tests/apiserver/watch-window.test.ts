/**
 * Tests the watch cache: how far back a watch can start, and how watchers share events. Upstream:
 * k8s.io/apiserver/pkg/storage/cacher.
 */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';
import type { KubeObject } from '../../src/api/object.ts';
import { millis } from '../../src/sim/time.ts';
import { admin, drainWatch, type TestServer, testServer } from './server.ts';

const MAPS = '/api/v1/namespaces/default/configmaps';

/** Creates `count` ConfigMaps, `pauseMs` apart, and returns the last one's resourceVersion. */
async function createConfigMaps({ send, sim }: TestServer, count: number, pauseMs: number): Promise<number> {
  let revision = 0;
  for (let index = 0; index < count; index++) {
    const metadata = { generateName: 'm-' };
    const { body } = await send('POST', MAPS, { apiVersion: 'v1', kind: 'ConfigMap', metadata });
    revision = Number((body as KubeObject).metadata.resourceVersion);
    await sim.sleep(millis(pauseMs));
  }
  return revision;
}

async function watchedFrom({ watch }: TestServer, revision: number): Promise<string[]> {
  const opened = await watch(MAPS, { resourceVersion: String(revision) });
  const events = await drainWatch(opened);
  opened.stop();
  return events.map(({ type, object }) =>
    type === 'ERROR' ? (object as unknown as { message: string }).message : type,
  );
}

const inServer = (body: (server: TestServer) => Promise<void>): Promise<void> => {
  const server = testServer();
  return server.sim.call('test', () => body(server));
};

test('with fewer than 100 changes, a watch can start from the first', () =>
  inServer(async (server) => {
    const start = server.etcd.revision;
    await createConfigMaps(server, 99, 1_000);
    expect(await watchedFrom(server, start)).toHaveLength(99);
  }));

test('after many slow changes only the last hundred can be watched (recordings/api, watch-rv-1)', () =>
  inServer(async (server) => {
    const start = server.etcd.revision;
    const last = await createConfigMaps(server, 300, 1_000);
    const oldest = last - 100;
    expect(await watchedFrom(server, start)).toEqual([`too old resource version: ${start} (${oldest})`]);
    expect(await watchedFrom(server, oldest - 1)).toEqual([
      `too old resource version: ${oldest - 1} (${oldest})`,
    ]);
    expect(await watchedFrom(server, oldest)).toHaveLength(100);
  }));

test('the watch cache grows to hold a burst of changes, and shrinks afterward', () =>
  inServer(async (server) => {
    const start = server.etcd.revision;
    await createConfigMaps(server, 300, 10);
    expect(await watchedFrom(server, start)).toHaveLength(300);
    // Slow changes shrink the cache: it halves if its newest quarter already spans the retention period.
    const last = await createConfigMaps(server, 300, 1_000);
    const [message = ''] = await watchedFrom(server, start);
    const [, oldest = ''] = /^too old resource version: \d+ \((\d+)\)$/.exec(message) ?? [];
    expect(last - Number(oldest)).toBe(200);
  }));

test('watchers that ask for the same format share one event object', () =>
  inServer(async (server) => {
    const table = { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io,application/json' };
    const open = (headers: Record<string, string>) =>
      server.server.watch({ method: 'GET', path: MAPS, headers, query: { resourceVersion: from } }, admin);
    const from = String(server.etcd.revision);
    const watches = [await open(table), await open({}), await open(table), await open({})];
    await createConfigMaps(server, 1, 1_000);
    const [rows, object, sameRows, sameObject] = await Promise.all(
      watches.map(async (watch) => (await drainWatch(watch))[0]),
    );
    expect([rows?.object.kind, object?.object.kind]).toEqual(['Table', 'ConfigMap']);
    expect(sameRows).toBe(rows);
    expect(sameObject).toBe(object);
  }));

test('120 watchers share their events, and the trace only records those sent to components', async () => {
  const cluster = new Cluster();
  const logs = [];
  for (let count = 0; count < 120; count++) logs.push(await cluster.watch('/api/v1/pods'));
  await cluster.kubectl('run nginx --image nginx');
  await cluster.until({ pod: 'nginx', phase: 'Running' });
  expect(new Set(logs.map(({ events }) => events[0])).size).toBe(1);
  expect(logs[0]?.events[0]?.type).toBe('ADDED');
  expect(new Set(cluster.trace.ofKind('watch.sent').map(({ data }) => data.watcher))).toEqual(
    new Set(['system:kube-scheduler', 'system:node:node-1']),
  );
});
