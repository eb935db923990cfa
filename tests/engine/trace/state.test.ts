/** Tests that `etcdAt` reconstructs etcd's past contents, in recorded scenarios and the book's programs. */
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { etcdAt, objectsAt } from '@one-pod/simulator/history/history.ts';
import { play } from '@one-pod/simulator/internal/tests/golden/adapters/story/playback.ts';
import {
  isRecording,
  withoutReadBackLimits,
} from '@one-pod/simulator/internal/tests/golden/adapters/story/recording.ts';
import { fewThenSlow } from '@one-pod/simulator/internal/tests/soak.ts';
import { afterEach, describe, expect, test } from 'vitest';
import { Cluster, host } from '#engine';
import { needsNode } from '../../../src/runtime/needs-node.ts';
import { CELLS_FOLDER, runCell } from '../../content/run-cell.ts';
import { sampleEtcd } from './sample-etcd.ts';

const originalClusterCreated = host.clusterCreated;
afterEach(() => {
  host.clusterCreated = originalClusterCreated;
});

/** Runs `body`, and checks `etcdAt` on every cluster that it creates. Returns the number of samples. */
async function runAndCompare(body: () => Promise<unknown>): Promise<number> {
  const checks: (() => number)[] = [];
  const created = (cluster: Cluster): void => void checks.push(sampleEtcd(cluster, checks.length + 1));
  host.clusterCreated = created;
  await body();
  return checks.reduce((sum, check) => sum + check(), 0);
}

/** The programs that may emit few events, because they only wait for clients or barely get past kubectl. */
const programsWithFewEvents = new Set([
  'lab/cluster.ts',
  'client/certificate.ts',
  'client/config-view.ts',
  'client/lost-answer.ts',
  'client/overrides.ts',
  'errors/connection-refused.ts',
  'errors/expired.ts',
  'errors/server-down.ts',
  'errors/unauthorized.ts',
  'errors/unknown-authority.ts',
  'evidence/impostor.ts',
  'evidence/two-files.ts',
  // The workbench's scheduler comparisons don't use etcd.
  'workbench/filter.ts',
  'workbench/score.ts',
]);

const recordings = resolve(import.meta.dirname, '../../../packages/simulator/tests/golden/recordings/story');

describe('etcdAt matches the live etcd at 200 random trace positions', () => {
  const files = readdirSync(recordings, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.json'))
    .flatMap((name) => {
      const content: unknown = JSON.parse(readFileSync(join(recordings, name), 'utf8'));
      return isRecording(content) ? [{ name, content }] : [];
    });

  for (const [some, options] of fewThenSlow(files, 2))
    test.each(some)('in the recorded scenario $name', options, async ({ content }) => {
      expect(await runAndCompare(() => play(withoutReadBackLimits(content)))).toBeGreaterThan(10);
    });

  const programs = readdirSync(CELLS_FOLDER, { recursive: true, encoding: 'utf8' }).filter(
    (name) =>
      name.endsWith('.ts') &&
      !/[\\/](check|solution|(near-miss|starter)-[\w-]+|other-solution)\.ts$/.test(name) &&
      // Skip modules that other programs import.
      !/[\\/](plugin|webhook|figures|company)\.ts$/.test(name) &&
      // The programs in small/ and cluster/ have their own control plane, which isn't traced.
      !/^(small|cluster)[\\/]/.test(name) &&
      // Skip programs that need a separate Node.js process.
      !needsNode({ [name]: readFileSync(join(CELLS_FOLDER, name), 'utf8') }),
  );

  // The first program of each folder is in the slow suite. The others only run in the soak suite.
  const isFirst = (name: string): boolean =>
    programs.find((other) => dirname(other) === dirname(name)) === name;

  for (const name of programs.sort())
    test(`in the program ${name}`, { tags: isFirst(name) ? ['slow'] : ['soak'] }, async () => {
      const positions = await runAndCompare(() => runCell(name));
      if (!programsWithFewEvents.has(name)) expect(positions).toBeGreaterThan(10);
    });
});

describe('history', () => {
  async function runNginx(): Promise<Cluster> {
    const cluster = new Cluster();
    await cluster.kubectl('run nginx --image nginx');
    await cluster.until({ pod: 'nginx', phase: 'Running' });
    await cluster.sleep('40s');
    return cluster;
  }

  test('etcdAt returns the value of each write, and the final state for a position past the end', async () => {
    const { trace } = await runNginx();
    const writes = trace.ofKind('etcd.put').filter(({ data }) => data.key === '/registry/pods/default/nginx');
    expect(writes.length).toBeGreaterThan(3);
    for (const { id, data } of writes)
      expect(etcdAt(trace, id).keys.get(data.key)).toMatchObject({ value: data.value, event: id });
    expect(etcdAt(trace, trace.length + 5)).toEqual(etcdAt(trace));
  });

  test('objectsAt returns objects with resourceVersions, including those the cluster started with', async () => {
    const { trace } = await runNginx();
    const created = trace.events.findIndex(({ kind }) => kind === 'etcd.put') + 1;
    expect(objectsAt(trace, created - 1).has('/registry/pods/default/nginx')).toBe(false);
    const objects = objectsAt(trace, created);
    expect(objects.get('/registry/pods/default/nginx')?.metadata.resourceVersion).toBe('25');
    expect(objects.get('/registry/namespaces/default')?.kind).toBe('Namespace');
    expect(objects.get('/registry/minions/node-1')?.metadata.name).toBe('node-1');
  });

  test('objectsAt includes lazily created ClusterRoles only after the request that created them', async () => {
    const cluster = new Cluster();
    await cluster.kubectl('run nginx --image nginx');
    const before = cluster.trace.length;
    await cluster.request({ method: 'GET', path: '/apis/rbac.authorization.k8s.io/v1/clusterroles' });
    const key = '/registry/clusterroles/system:kube-scheduler';
    expect(objectsAt(cluster.trace, before).has(key)).toBe(false);
    expect(objectsAt(cluster.trace, cluster.trace.length).has(key)).toBe(true);
  });
});
