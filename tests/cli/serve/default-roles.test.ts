/** What a start of `one-pod serve` does about default roles that were deleted or changed. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Journal } from '../../../src/cli/serve/journal.ts';
import type { ClusterRole } from '../../../src/engine/api/types/rbac-v1.ts';
import { nodeOptions } from '../../../src/engine/cluster/initial-objects.ts';
import { firstState, type SavedWrite } from '../../../src/engine/cluster/standalone/saved-state.ts';
import { micros } from '../../../src/engine/sim/time.ts';
import { PODS, served, temporaryFolder, untilPhase } from './served.ts';

const SCHEDULER = '/apis/rbac.authorization.k8s.io/v1/clusterroles/system:kube-scheduler';

async function servedWith(change: (write: SavedWrite) => SavedWrite | []) {
  const folder = temporaryFolder();
  const { revision, writes } = await firstState(nodeOptions([{ name: 'node-1' }]), 1, micros(0));
  const cluster = { revision, kubelets: ['node-1'], writes: writes.flatMap(change) };
  await new Journal(join(folder, 'cluster.journal'), cluster, () => {}).close();
  return (await served([], {}, folder)).admin;
}

const withRules = (rules: ClusterRole['rules'], autoupdate: string) => (write: SavedWrite) => {
  if (!write.key.endsWith('/clusterroles/system:kube-scheduler')) return write;
  const role = write.object as ClusterRole;
  const annotations = { 'rbac.authorization.kubernetes.io/autoupdate': autoupdate };
  return { ...write, object: { ...role, metadata: { ...role.metadata, annotations }, rules } };
};
const own = { verbs: ['get'], apiGroups: [''], resources: ['secrets'] };

test('deleted roles and bindings come back', { tags: ['slow'] }, async () => {
  const admin = await servedWith((write) => (/^.registry.(cluster)?role/.test(write.key) ? [] : write));
  await admin.send('POST', PODS, {
    metadata: { name: 'a' },
    spec: { containers: [{ name: 'a', image: 'nginx' }] },
  });
  await untilPhase(admin, 'a', 'Running');
});

test('missing rules come back, and added ones stay', async () => {
  const { rules } = await (await servedWith(withRules([own], 'true'))).get<ClusterRole>(SCHEDULER);
  expect(rules).toContainEqual(own);
  expect(rules?.flatMap(({ resources }) => resources)).toContain('pods/binding');
});

test('with autoupdate off, the role stays as it is, and the server still starts', async () => {
  const { rules } = await (await servedWith(withRules([own], 'false'))).get<ClusterRole>(SCHEDULER);
  expect(rules).toEqual([own]);
});
