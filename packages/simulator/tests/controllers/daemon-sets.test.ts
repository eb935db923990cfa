/** Tests the DaemonSet controller, which runs one Pod on each eligible node. */
import { expect, test } from 'vitest';
import type { Cluster, Pod } from '#engine';
import type { DaemonSet } from '../../src/api/types/daemonsets-v1.ts';
import { apply, createClusterWith, get, list } from './test-cluster.ts';

const daemonSet = ({ image = 'nginx', pod = '', spec = '' } = {}): string => `
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent}
spec:
  selector: {matchLabels: {app: agent}}
  template:
    metadata: {labels: {app: agent}}
    spec: {${pod} containers: [{name: c, image: "${image}"}]}
${spec}`;

const pods = (cluster: Cluster): Promise<readonly Pod[]> => list<Pod>(cluster, '/api/v1/pods');
const nodes = async (cluster: Cluster): Promise<string[]> =>
  (await pods(cluster)).map(({ spec }) => spec.nodeName ?? '').sort();
const agent = (cluster: Cluster): Promise<DaemonSet> =>
  get<DaemonSet>(cluster, '/apis/apps/v1/namespaces/default/daemonsets/agent');

test('a DaemonSet runs a Pod on every node except the tainted control plane', async () => {
  const cluster = await createClusterWith(daemonSet());
  await cluster.sleep('5s');
  expect(await nodes(cluster)).toEqual(['node-1', 'node-2', 'node-3']);
  expect((await agent(cluster)).status).toEqual({
    currentNumberScheduled: 3,
    desiredNumberScheduled: 3,
    numberAvailable: 3,
    numberMisscheduled: 0,
    numberReady: 3,
    observedGeneration: 1,
    updatedNumberScheduled: 3,
  });
});

test('a DaemonSet’s tolerations and nodeSelector decide which nodes get a Pod', async () => {
  const everywhere = await createClusterWith(daemonSet({ pod: 'tolerations: [{operator: Exists}],' }));
  await everywhere.sleep('5s');
  expect(await nodes(everywhere)).toContain('control-plane');
  const chosen = await createClusterWith(daemonSet({ pod: 'nodeSelector: {disk: ssd},' }));
  await chosen.sleep('5s');
  expect(await nodes(chosen)).toEqual([]);
  await chosen.kubectl('label node node-2 disk=ssd');
  await chosen.sleep('5s');
  expect(await nodes(chosen)).toEqual(['node-2']);
});

test('a DaemonSet runs a Pod on a cordoned node', async () => {
  const cluster = await createClusterWith(daemonSet({ pod: 'nodeSelector: {disk: ssd},' }));
  await cluster.kubectl('cordon node-2');
  await cluster.kubectl('label node node-2 disk=ssd');
  await cluster.sleep('5s');
  expect(await nodes(cluster)).toEqual(['node-2']);
});

test.each([
  ['maxUnavailable', '', 2],
  ['maxSurge', '  updateStrategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}', 3],
])('a rolling update with %s keeps enough Pods available', async (_, spec, availableMin) => {
  const cluster = await createClusterWith(daemonSet({ spec }));
  await cluster.sleep('5s');
  const from = cluster.trace.length;
  await apply(cluster, daemonSet({ spec, image: 'nginx:1.27' }));
  await cluster.sleep('40s');
  const available = cluster.trace.ofKind('etcd.put').flatMap(({ id, data }) => {
    if (id < from || !data.key.startsWith('/registry/daemonsets/')) return [];
    return (data.value as DaemonSet).status?.numberAvailable ?? 0;
  });
  expect(Math.min(...available)).toBe(availableMin);
  expect((await pods(cluster)).map(({ spec }) => spec.containers[0]?.image)).toEqual(
    Array(3).fill('nginx:1.27'),
  );
  const { stdout } = await cluster.kubectl('get controllerrevisions --no-headers');
  expect(stdout.trim().split('\n')).toHaveLength(2);
});

test('a DaemonSet replaces a deleted Pod on the same node', async () => {
  const cluster = await createClusterWith(
    daemonSet({ pod: 'nodeSelector: {kubernetes.io/hostname: node-1},' }),
  );
  await cluster.sleep('5s');
  const [pod] = await pods(cluster);
  await cluster.kubectl(`delete pod ${pod?.metadata.name}`);
  await cluster.sleep('5s');
  const [next] = await pods(cluster);
  expect(next?.metadata.name).not.toBe(pod?.metadata.name);
  expect(next?.spec.nodeName).toBe('node-1');
});
