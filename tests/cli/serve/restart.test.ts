/** Runs `one-pod serve` as a child process, kills it while clients write, and restarts it. */
// @module-tag slow

import type { KubeList, KubeObject } from '@one-pod/simulator/api/object.ts';
import { Client } from '@one-pod/simulator/internal/tests/interop/client.ts';
import { scaleForSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import { expect, onTestFinished, test } from 'vitest';
import { lockFolder } from '../../../src/cli/serve/folder-lock.ts';
import { startOurApiServer } from '../../interop/our-api-server.ts';
import { STOPPED_EXIT_CODE } from '../../process-group.ts';
import { CONFIG_MAPS, LONG_TIMEOUT, PODS, temporaryFolder, untilPhase } from './served.ts';

const KILLS = scaleForSoak(1);
const DEFINITIONS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
const VIEW = '/apis/rbac.authorization.k8s.io/v1/clusterroles/view';

async function startServer(folder: string) {
  const server = await startOurApiServer([], folder);
  onTestFinished(async () => void (await server.program.stop()));
  return { ...server, admin: await Client.of(server) };
}

/** Defines a kind and creates one object of it. Returns the object's path. */
async function createCustom(admin: Client, kind: string): Promise<string> {
  const plural = `${kind.toLowerCase()}s`;
  const versions = [
    { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } },
  ];
  const spec = { group: 'example.com', scope: 'Cluster', names: { plural, kind }, versions };
  await admin.send('POST', DEFINITIONS, { metadata: { name: `${plural}.example.com` }, spec });
  const path = `/apis/example.com/v1/${plural}`;
  const object = { apiVersion: 'example.com/v1', kind, metadata: { name: 'a' } };
  await expect.poll(async () => (await admin.send('POST', path, object)).status, LONG_TIMEOUT).toBe(201);
  return `${path}/a`;
}

/** Creates ConfigMaps in parallel, and kills the server after `count`. Returns the acknowledged ones. */
async function writeUntilKilled({ admin, program }: Awaited<ReturnType<typeof startServer>>, count: number) {
  const acknowledged: KubeObject['metadata'][] = [];
  const write = async (): Promise<never> => {
    for (;;) {
      const { status, object } = await admin.send('POST', CONFIG_MAPS, {
        metadata: { generateName: 'a-' },
        data: { a: 'b' },
      });
      if (status === 201 && object.metadata && acknowledged.push(object.metadata) === count)
        void program.stop('SIGKILL');
    }
  };
  await Promise.allSettled(Array.from({ length: 10 }, write));
  await program.stop();
  expect(acknowledged.length).toBeGreaterThanOrEqual(count);
  return acknowledged;
}

test('kill -9 loses no acknowledged write, and the cluster continues', async () => {
  const folder = temporaryFolder();
  let server = await startServer(folder);
  expect(() => lockFolder(folder)).toThrow(`Process ${server.program.pid} is already using`);
  const { admin: first } = server;
  const pod = (name: string, image: string) => ({
    metadata: { name },
    spec: { restartPolicy: 'OnFailure', containers: [{ name, image }] },
  });
  await first.send('POST', PODS, pod('nginx', 'nginx'));
  await first.send('POST', PODS, pod('once', 'busybox'));
  const paths = [await createCustom(first, 'Widget'), VIEW];
  const token = await first.send<{ status: { token: string } }>(
    'POST',
    '/api/v1/namespaces/default/serviceaccounts/default/token',
    { spec: {} },
  );
  await untilPhase(first, 'nginx', 'Running');
  await untilPhase(first, 'once', 'Succeeded');
  const before = await Promise.all(paths.map((path) => first.get(path)));

  for (let kill = 0; kill < KILLS; kill++) {
    const acknowledged = await writeUntilKilled(server, 50 + 7 * kill);
    server = await startServer(folder);
    const { items } = await server.admin.get<KubeList>(CONFIG_MAPS);
    expect(items.map(({ metadata }) => metadata)).toEqual(expect.arrayContaining(acknowledged));
  }

  const admin = new Client(server.url, first.tls);
  expect(await Promise.all(paths.map((path) => admin.get(path)))).toEqual(before);
  await createCustom(admin, 'Gadget');
  const headers = { authorization: `Bearer ${token.object.status.token}` };
  expect((await (await Client.of(server, '')).send('GET', '/api', undefined, headers)).status).toBe(200);
  const oldWatch = `/api/v1/secrets?watch=true&resourceVersion=${before[0]?.metadata.resourceVersion}`;
  expect(await admin.get(oldWatch)).toMatchObject({ type: 'ERROR', object: { code: 410 } });
  await expect
    .poll(async () => String((await admin.send('GET', `${PODS}/nginx/proxy/`)).bytes), LONG_TIMEOUT)
    .toContain('Welcome');
  const starts = await admin.get<KubeList>(
    '/api/v1/events?fieldSelector=involvedObject.name=once,reason=Started',
  );
  expect(starts.items).toHaveLength(1);
  expect(await server.program.stop('SIGTERM')).toBe(STOPPED_EXIT_CODE);
  expect(server.program.output()).not.toContain('Error');
});
