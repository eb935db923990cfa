import { expect, test } from 'vitest';
import { type AnyPlugin, Cluster, CycleState, type PluginOrFactory, Status } from '#engine';

const OVERRIDES = JSON.stringify({
  spec: {
    containers: [{ name: 'app', image: 'nginx', resources: { requests: { cpu: '250m', memory: '1Mi' } } }],
  },
});

const clusterWith = (plugin: PluginOrFactory, config?: string): Cluster =>
  new Cluster({ scheduler: { plugins: [{ plugin, weight: 100 }], ...(config && { config }) } });

async function place(cluster: Cluster, pod: string, flags = ''): Promise<string | undefined> {
  await cluster.kubectl(`run ${pod} --image nginx ${flags}`);
  await cluster.until({ pod, settled: true });
  return cluster.pod(pod)?.spec.nodeName;
}

test('a plugin can read all nodes and the Pod’s requests from a cloned CycleState', async () => {
  const seen: unknown[] = [];
  const cluster = clusterWith({
    name: 'Yours',
    preFilter(_pod, _nodes, state) {
      const { handle, podRequests } = state.clone();
      seen.push([handle.nodes().length, podRequests.milliCpu, podRequests.memory]);
    },
  });
  await place(cluster, 'small');
  await place(cluster, 'large', `--overrides '${OVERRIDES}'`);
  expect(seen).toEqual([
    [4, 0, 0],
    [4, 250, 1024 * 1024],
  ]);
  expect(() => new CycleState().handle).toThrow('CycleState.of(pod, handle)');
});

/**
 * Returns node-3, node-2 and node-1 in turn as Pods are placed. This depends on all nodes, so a plugin result
 * that's cached for an unchanged node would be wrong.
 */
const nextInTurn = ({ handle }: CycleState): string =>
  `node-${3 - handle.nodes().flatMap(({ pods }) => pods.filter(({ metadata }) => metadata.namespace === 'default')).length}`;

const WITH_BATCHING = `
apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles: [{ pluginConfig: [{ name: PodTopologySpread, args: { defaultingType: List } }] }]`;

test.each<AnyPlugin>([
  { name: 'TaintToleration', score: (_pod, node, state) => (node.name === nextInTurn(state) ? 100 : 0) },
  {
    name: 'Yours',
    filter: (_pod, node, state) =>
      node.name === nextInTurn(state) ? undefined : Status.unschedulable('not yet'),
  },
])(
  'neither the cache nor batching reuses the answers of $name, which depend on other nodes',
  async (plugin) => {
    const cluster = clusterWith(plugin, WITH_BATCHING);
    await cluster.kubectl('create deployment web --image nginx --replicas 3');
    await cluster.sleep('2s');
    expect(cluster.trace.ofKind('pod.assumed').map(({ data }) => data.node)).toEqual([
      'node-3',
      'node-2',
      'node-1',
    ]);
  },
);

test('a factory needs only a name and create, and each scheduler starts with fresh state', async () => {
  const plugin: PluginOrFactory = {
    name: 'Yours',
    create() {
      let turn = 1;
      return { preScore: () => void turn++, score: (_pod, node) => (node.name === `node-${turn}` ? 100 : 0) };
    },
  };
  const first = clusterWith(plugin);
  expect([await place(first, 'a'), await place(first, 'b')]).toEqual(['node-2', 'node-3']);
  expect(await place(clusterWith(plugin, WITH_BATCHING), 'a')).toBe('node-2');
});

test.each([
  [() => ({ score: () => 0 }), 'must be an object'],
  [{ name: 'Yours', create() {} }, 'has to return an object'],
  [{ name: 'Yours', create: async () => ({}) }, "can't be async"],
])('a malformed plugin factory gets an error that explains the mistake (%#)', async (plugin, message) => {
  await expect(async () => place(clusterWith(plugin), 'a')).rejects.toThrow(message);
});
