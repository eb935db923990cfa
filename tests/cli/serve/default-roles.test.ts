/** Tests how `one-pod serve` restores deleted or changed default RBAC roles at startup. */
import { join } from 'node:path';
import type { ClusterRole } from '@one-pod/simulator/api/types/rbac-v1.ts';
import { resolveNodeOptions } from '@one-pod/simulator/internal/cluster/initial-objects.ts';
import {
  createInitialState,
  type SavedWrite,
} from '@one-pod/simulator/internal/cluster/standalone/saved-state.ts';
import { micros } from '@one-pod/simulator/sim/time.ts';
import { expect, test } from 'vitest';
import { Journal } from '../../../src/cli/serve/journal.ts';
import { PODS, startTestServer, temporaryFolder, untilPhase } from './served.ts';

const SCHEDULER = '/apis/rbac.authorization.k8s.io/v1/clusterroles/system:kube-scheduler';

async function servedWith(change: (write: SavedWrite) => SavedWrite | []) {
  const folder = temporaryFolder();
  const { revision, writes } = await createInitialState(
    resolveNodeOptions([{ name: 'node-1' }]),
    1,
    micros(0),
  );
  const cluster = { revision, kubelets: ['node-1'], writes: writes.flatMap(change) };
  await new Journal(join(folder, 'cluster.journal'), cluster, () => {}).close();
  return (await startTestServer([], {}, folder)).admin;
}

const withRules = (rules: ClusterRole['rules'], autoupdate: string) => (write: SavedWrite) => {
  if (!write.key.endsWith('/clusterroles/system:kube-scheduler')) return write;
  const role = write.object as ClusterRole;
  const annotations = { 'rbac.authorization.kubernetes.io/autoupdate': autoupdate };
  return { ...write, object: { ...role, metadata: { ...role.metadata, annotations }, rules } };
};
const extraRule = { verbs: ['get'], apiGroups: [''], resources: ['secrets'] };

test('deleted default roles and bindings are restored at startup', { tags: ['slow'] }, async () => {
  const admin = await servedWith((write) => (/^.registry.(cluster)?role/.test(write.key) ? [] : write));
  await admin.send('POST', PODS, {
    metadata: { name: 'a' },
    spec: { containers: [{ name: 'a', image: 'nginx' }] },
  });
  await untilPhase(admin, 'a', 'Running');
});

test('a default role regains its missing rules, and keeps added ones', async () => {
  const { rules } = await (await servedWith(withRules([extraRule], 'true'))).get<ClusterRole>(SCHEDULER);
  expect(rules).toContainEqual(extraRule);
  expect(rules?.flatMap(({ resources }) => resources)).toContain('pods/binding');
});

test('with autoupdate off, the role stays as it is, and the server still starts', async () => {
  const { rules } = await (await servedWith(withRules([extraRule], 'false'))).get<ClusterRole>(SCHEDULER);
  expect(rules).toEqual([extraRule]);
});
