/**
 * Tests the manifests that `one-pod webhook` and `one-pod extender` print with `--image`, on a real control
 * plane. There are no kubelets, so the tests mark Pods as ready themselves, and the webhook is always down.
 */

import { kubectl } from '@one-pod/simulator/internal/tests/interop/real-programs.ts';
import { expect, type TestContext, test } from 'vitest';
import type { NodeOptions } from '#engine';
import { type Json, readCellFile, runOnePod } from '../cli/running-service.ts';
import { type RealCluster, startRealCluster } from './real-cluster.ts';

const ROLE = 'node-role.kubernetes.io/control-plane';
/** The control plane is the largest node, so the scheduler would choose it unless the manifests avoid it. */
const controlPlane: NodeOptions = {
  name: 'control-plane',
  cpu: '64',
  labels: { [ROLE]: '' },
  taints: [{ key: ROLE, effect: 'NoSchedule' }],
};
const unequalWorkers = [
  { name: 'node-1', cpu: '32' },
  { name: 'node-2', cpu: '1' },
];
const manyWorkers = Array.from({ length: 200 }, (_, index) => ({ name: `node-${index + 1}` }));

const files = {
  'webhook.ts': readCellFile('gate/add-team.ts'),
  'extender.ts': readCellFile('handoff/gather/solution.ts'),
};

async function startCluster(context: TestContext, nodes: readonly NodeOptions[]): Promise<RealCluster> {
  const cluster = await startRealCluster(context, nodes);
  const flags = [`--kubeconfig=${cluster.kubeconfig}`, '--leader-elect=false'];
  cluster.start('kube-scheduler', ...flags);
  cluster.start(
    'kube-controller-manager',
    ...flags,
    '--controllers=deployment,replicaset,disruption,serviceaccount',
  );
  return cluster;
}

async function install(cluster: RealCluster, line: string, program = files): Promise<void> {
  await cluster.apply((await runOnePod(`${line} --image example.com/one-pod`, program)).stdout);
}

/** Waits for a Deployment's rollout, and returns its Pods. */
async function waitForRollout(
  cluster: RealCluster,
  name: string,
  namespace = `one-pod-${name}`,
): Promise<Json[]> {
  const inNamespace = (args: string) => cluster.kubectl(`-n ${namespace} ${args}`);
  const pods = async (): Promise<Json[]> =>
    JSON.parse(await inNamespace(`get pods -l app.kubernetes.io/name=${name} -o json`)).items.filter(
      ({ metadata }: Json) => !metadata.deletionTimestamp,
    );
  const ready = JSON.stringify({
    status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
  });
  await expect
    .poll(async () => {
      for (const { metadata, spec, status } of await pods())
        if (spec.nodeName && status.phase === 'Pending')
          await inNamespace(`patch pod ${metadata.name} --subresource status -p ${ready}`);
      return inNamespace(`rollout status deployment/${name} --watch=false`);
    })
    .toContain('successfully rolled out');
  return pods();
}

const nodesOf = (pods: readonly Json[]): string[] => pods.map(({ spec }) => spec.nodeName).sort();

const untilWebhookIsAsked = (cluster: RealCluster) =>
  expect
    .poll(async () => (await cluster.shell('kubectl run nginx --image nginx --dry-run=server')).stderr)
    .toContain('no endpoints available');

test('both webhook replicas and the extender are scheduled if the control plane is the only node', async (context) => {
  const cluster = await startCluster(context, [controlPlane]);
  await install(cluster, 'extender extender.ts');
  expect(nodesOf(await waitForRollout(cluster, 'extender'))).toEqual(['control-plane']);
  await install(cluster, 'webhook webhook.ts --all-namespaces');
  expect(nodesOf(await waitForRollout(cluster, 'webhook'))).toEqual(['control-plane', 'control-plane']);
});

test('with 200 workers, the webhook replicas get different nodes, and nothing runs on the control plane', async (context) => {
  const cluster = await startCluster(context, [controlPlane, ...manyWorkers]);
  await install(cluster, 'extender extender.ts');
  expect(nodesOf(await waitForRollout(cluster, 'extender'))).not.toContain('control-plane');
  await install(cluster, 'webhook webhook.ts --all-namespaces');
  const nodes = nodesOf(await waitForRollout(cluster, 'webhook'));
  expect(new Set(nodes).size).toBe(2);
  expect(nodes).not.toContain('control-plane');
});

test('the webhook replicas stay on different nodes after an update, and only one can be evicted', async (context) => {
  const cluster = await startCluster(context, unequalWorkers);
  for (const version of [1, 2, 3]) {
    await install(cluster, 'webhook webhook.ts --all-namespaces', {
      ...files,
      'webhook.ts': `${files['webhook.ts']}// ${version}`,
    });
    expect(nodesOf(await waitForRollout(cluster, 'webhook'))).toEqual(['node-1', 'node-2']);
  }
  const evict = ({ metadata: { name, namespace } }: Json) =>
    kubectl(cluster.kubeconfig, `create --raw /api/v1/namespaces/${namespace}/pods/${name}/eviction -f -`, {
      input: JSON.stringify({ apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name } }),
    });
  const [first, second] = await waitForRollout(cluster, 'webhook');
  await expect.poll(() => evict(first)).toContain('Success');
  await expect(evict(second)).rejects.toThrow("would violate the pod's disruption budget");
});

test('while a webhook for all resources is down, its Pods are replaced and nodes can renew their Leases', async (context) => {
  const cluster = await startCluster(context, unequalWorkers);
  const everything = files['webhook.ts'].replace(
    "['CREATE'], resources: ['pods']",
    "['*'], resources: ['*']",
  );
  await install(cluster, 'webhook webhook.ts --all-namespaces', { ...files, 'webhook.ts': everything });
  await untilWebhookIsAsked(cluster);
  await waitForRollout(cluster, 'webhook');
  await cluster.kubectl('-n one-pod-webhook delete pods --all --force');
  await expect.poll(() => waitForRollout(cluster, 'webhook')).toHaveLength(2);
  const metadata = { name: 'node-1', namespace: 'kube-node-lease' };
  await cluster.apply(JSON.stringify({ apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata }));
});

test("two webhooks in one namespace don't block each other's rollout", async (context) => {
  const cluster = await startCluster(context, unequalWorkers);
  await cluster.kubectl('create namespace hooks');
  for (const name of ['first', 'second']) {
    await install(cluster, `webhook webhook.ts --all-namespaces --name ${name} --namespace hooks`);
    await untilWebhookIsAsked(cluster);
    expect(await waitForRollout(cluster, name, 'hooks')).toHaveLength(2);
  }
});
