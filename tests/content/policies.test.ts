/**
 * Tests the book's policies and hooks on what they'd meet in a real cluster: Pods without labels, init
 * containers and updates.
 */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import type { Server } from 'node:http';
import { join, resolve } from 'node:path';
import { Readable } from 'node:stream';
import { describe, expect, onTestFinished, test } from 'vitest';
import { Cluster } from '#engine';
import { CELLS_FOLDER, runCell } from './run-cell.ts';

const pods = '/api/v1/namespaces/default/pods';
/** An image that every policy accepts: it has a version tag, and it's from the allowed registry. */
const ALLOWED_IMAGE = 'registry.example.com/nginx:1.29';

async function clusterOf(name: string): Promise<Cluster> {
  const { cluster, error } = await runCell(`gate/${name}${name.endsWith('.yaml') ? '' : '.ts'}`);
  if (!cluster) throw error;
  return cluster;
}

/** Creates a Pod without labels, and returns the status code. */
async function create(cluster: Cluster, name: string, spec: object = {}): Promise<number> {
  const containers = [{ name: 'app', image: ALLOWED_IMAGE }];
  const body = { apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec: { containers, ...spec } };
  return (await cluster.request({ method: 'POST', path: pods, body })).status;
}

const init = (image: string) => ({ initContainers: [{ name: 'init', image }] });
const errorOf = async (cluster: Cluster, command: string) => (await cluster.kubectl(command)).stderr;

async function addDebugContainer(cluster: Cluster, name: string): Promise<number> {
  const { status } = await cluster.request({
    method: 'PATCH',
    path: `${pods}/${name}/ephemeralcontainers`,
    headers: { 'content-type': 'application/strategic-merge-patch+json' },
    body: { spec: { ephemeralContainers: [{ name: 'debug', image: 'busybox:latest' }] } },
  });
  return status;
}

async function evict(cluster: Cluster, name: string, user?: string): Promise<number> {
  const { status } = await cluster.request({
    method: 'POST',
    path: `${pods}/${name}/eviction`,
    headers: user ? { 'impersonate-user': user } : {},
    body: { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name } },
  });
  return status;
}

test.each([
  'add-team',
  'keep-this-one',
  'mirror/solution',
  'only-from-here',
  'same-team/solution',
  'sidecar/solution',
  'which-version/other-solution.yaml',
  'which-version/solution.yaml',
])('%s allows creating, labeling and deleting a compliant Pod', async (name) => {
  const cluster = await clusterOf(name);
  expect(await create(cluster, 'bare')).toBe(201);
  expect(await create(cluster, 'with-init', init(ALLOWED_IMAGE))).toBe(201);
  expect(await errorOf(cluster, 'label pod with-init tier=front')).toBe('');
  expect(await errorOf(cluster, 'delete pod bare --wait=false')).toBe('');
});

test('add-team adds the team label to a Pod without labels', async () => {
  const cluster = await clusterOf('add-team');
  await create(cluster, 'bare');
  expect(cluster.pod('bare')?.metadata.labels).toEqual({ team: 'web' });
});

// Only the server's handler runs, because a real connection has time limits that a busy machine can miss.
test('webhook-server adds the team label to a Pod without labels', async () => {
  // The temporary folder must be inside the project, so that the program can resolve '#engine'.
  const cache = resolve(import.meta.dirname, '../../.cache');
  mkdirSync(cache, { recursive: true });
  const folder = mkdtempSync(join(cache, 'policies-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, 'webhook-server.ts');
  const [serverPart] = readFileSync(join(CELLS_FOLDER, 'gate/webhook-server.ts'), 'utf8').split(
    'server.listen(',
  );
  writeFileSync(path, `${serverPart}export { server };`);
  const { server } = (await import(path)) as { server: Server };

  const cluster = new Cluster();
  await create(cluster, 'bare');
  const review = JSON.stringify({ request: { uid: '1', object: cluster.pod('bare') } });
  const answer = await new Promise<string>((end) => server.emit('request', Readable.from(review), { end }));
  await cluster.kubectl(`patch pod bare --type json -p '${atob(JSON.parse(answer).response.patch)}'`);
  expect(cluster.pod('bare')?.metadata.labels).toEqual({ team: 'web' });
});

test.each(['only-from-here', 'which-version/other-solution.yaml', 'which-version/solution.yaml'])(
  '%s checks init containers and updates, but not debug containers',
  async (name) => {
    const cluster = await clusterOf(name);
    expect(await create(cluster, 'bad', init('busybox:latest'))).toBe(422);
    await create(cluster, 'good');
    expect(await errorOf(cluster, 'set image pod/good app=nginx:latest')).toContain('denied request');
    expect(await addDebugContainer(cluster, 'good')).toBe(200);
  },
);

test('mirror/solution rewrites an init container’s image, even if its host starts with the mirror’s name', async () => {
  const cluster = await clusterOf('mirror/solution');
  await create(cluster, 'with-init', init('mirror.example.com.test/busybox'));
  const [container] = cluster.pod('with-init')?.spec.initContainers ?? [];
  expect(container?.image).toBe('mirror.example.com/mirror.example.com.test/busybox');
});

describe('the programs have the gaps that the book warns about', () => {
  test('mirror/solution misses updates', async () => {
    const cluster = await clusterOf('mirror/solution');
    await create(cluster, 'good');
    await cluster.kubectl('set image pod/good app=nginx:latest');
    expect(cluster.pod('good')?.spec.containers[0]?.image).toBe('nginx:latest');
  });

  test('sidecar/solution breaks a Pod that already has a logger', async () => {
    const containers = [{ name: 'logger', image: ALLOWED_IMAGE }];
    expect(await create(await clusterOf('sidecar/solution'), 'logs', { containers })).toBe(422);
  });

  test('the keep-this-one example doesn’t block evictions', async () => {
    expect(await evict(await clusterOf('keep-this-one'), 'nginx')).toBe(201);
  });

  test('freeze/solution lets Jane evict a Pod', async () => {
    const cluster = await clusterOf('freeze/solution');
    expect(await create(cluster, 'database')).toBe(201);
    expect(await errorOf(cluster, 'delete pod database --as jane')).toContain('Forbidden');
    expect(await evict(cluster, 'database', 'jane')).toBe(201);
  });
});
