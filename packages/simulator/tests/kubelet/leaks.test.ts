/** Tests that a node recovers and leaks no state after random creations, crashes, outages and deletions. */
import { expect, test } from 'vitest';
import { runningOn } from '../../src/containerd/node/kernel.ts';
import { processesOf } from '../../src/containerd/tasks/container-processes.ts';
import type { Node } from '../../src/containerd/tasks/task.ts';
import { Cluster } from '../../src/index.ts';
import type { Kubelet } from '../../src/kubelet/kubelet.ts';
import type { Directory } from '../../src/linux/files.ts';
import { find } from '../../src/linux/files.ts';
import { diskOf } from '../../src/linux/machine.ts';
import { SIGKILL } from '../../src/linux/signals.ts';
import { RandomStream } from '../../src/sim/random.ts';
import { leftovers } from '../containerd/leftovers.ts';
import { privateField } from '../private-field.ts';
import { fewThenSlow, scaleForSoak } from '../soak.ts';
import { createPod, output, runtimeOf } from './pods.ts';

/** Sends SIGKILL to the first process of a container or a sandbox, like `kill -9` on the node. */
function killProcess(node: Node, id: string): void {
  const owner = runningOn(node).find((each) => each.id === id);
  if (owner) processesOf(node, owner).main?.signal(SIGKILL);
}

const busybox = (...command: readonly string[]): object => ({ name: 'a', image: 'busybox', command });
const data = { volumeMounts: [{ name: 'data', mountPath: '/data' }] };
const specs: readonly object[] = [
  { containers: [{ name: 'a', image: 'nginx' }] },
  {
    containers: [
      {
        name: 'a',
        image: 'nginx',
        livenessProbe: { httpGet: { path: '/none', port: 80 }, periodSeconds: 3 },
      },
    ],
  },
  { containers: [busybox('sh', '-c', 'sleep 3; exit 1')] },
  { containers: [busybox('sleep', '1000')], terminationGracePeriodSeconds: 3 },
  { containers: [busybox('true')], restartPolicy: 'Never' },
  { containers: [busybox('nope')] },
  {
    initContainers: [{ ...busybox('sleep', '2'), name: 'setup' }],
    containers: [{ name: 'a', image: 'nginx' }],
  },
  {
    containers: [
      {
        ...busybox('sleep', '9'),
        lifecycle: { postStart: { exec: { command: ['sleep', '2'] } } },
        readinessProbe: { exec: { command: ['true'] } },
      },
    ],
  },
  { containers: [{ name: 'a', image: 'nginx:none' }] },
  {
    containers: [{ ...busybox('sleep', '5'), ...data }],
    volumes: [{ name: 'data', emptyDir: {} }],
    activeDeadlineSeconds: 4,
  },
  {
    containers: [{ ...busybox('sleep', '5'), ...data }],
    volumes: [{ name: 'data', configMap: { name: 'none' } }],
  },
  {
    initContainers: [
      { ...busybox('sh', '-c', 'while true; do sleep 1; done'), name: 'side', restartPolicy: 'Always' },
    ],
    containers: [{ ...busybox('sleep', '4'), lifecycle: { preStop: { sleep: { seconds: 1 } } } }],
    restartPolicy: 'Never',
  },
];

const names = (disk: Directory, path: string): string[] => {
  try {
    const { node } = find(disk, path);
    return node.kind === 'directory' ? [...node.entries.keys()] : [];
  } catch {
    return [];
  }
};

const parts = ['kubelet/node-1', 'containerd/node-1', 'node-1'];
const seeds = Array.from({ length: scaleForSoak(3) }, (_, index) => index + 1);

for (const [some, options] of fewThenSlow(seeds, 2))
  test.each(some)('a node leaks nothing after random sequence %i', options, async (seed) => {
    const cluster = new Cluster({ nodes: 1, seed });
    const runtime = runtimeOf(cluster);
    const random = new RandomStream(seed, 'sequence');
    const pick = <T>(items: readonly T[]): T => items[random.below(items.length)] as T;
    const podName = (): string => `pod-${random.below(6)}`;
    const create = (name = podName()) => cluster.pod(name) ?? createPod(cluster, name, pick(specs));
    const crash = (ids: Iterable<string>) =>
      runtime.sim.call('crash', () =>
        runtime.sim.inStep(21, async () => killProcess(runtime, pick([...ids, '']))),
      );
    const actions = [
      create,
      create,
      create,
      () => cluster.kubectl(`delete pod ${podName()} --wait=false`),
      () => cluster.kubectl(`delete pod ${podName()} --force`),
      () => crash(runtime.tasks.keys()),
      () => crash(runtime.sandboxes.keys()),
      () => cluster.stop(pick(parts)),
      () => cluster.start(pick(parts)),
      () => cluster.setFaults(pick([[], [], [], [{ node: 'node-1' }]])),
      async () => {
        const name = pick([...parts, 'kube-apiserver', 'etcd-1']);
        await cluster.stop(name);
        await cluster.sleep(`${random.below(pick([300, 15_000]))}ms`);
        await cluster.start(name);
        if (name === 'etcd-1') await cluster.sleep('5s');
      },
    ];
    await createPod(cluster, 'steady', specs[0] as object);
    for (let step = 0; step < 30; step++) {
      await pick(actions)();
      await cluster.sleep(`${random.below(pick([100, 1_000, 6_000]))}ms`);
    }
    await cluster.setFaults([]);
    await cluster.sleep('2m');
    await cluster.until({ pod: 'steady', condition: 'Ready' }, { deadline: '6m' });
    const running = [...runtime.tasks.values()].filter(
      ({ state, config }) =>
        state === 'CONTAINER_RUNNING' && config.labels['io.kubernetes.pod.name'] === 'steady',
    );
    expect(running).toHaveLength(1);
    expect(await output(cluster, 'get pods')).not.toContain('Terminating');

    await cluster.kubectl('delete pods --all --wait=false');
    await cluster.sleep('3m');
    expect(await output(cluster, 'get pods -o name')).toBe('');
    expect(leftovers(runtime)).toEqual([]);
    const disk = diskOf(runtime.sim, 'node-1');
    expect([...names(disk, '/var/lib/kubelet/pods'), ...names(disk, '/var/log/pods')]).toEqual([]);
    const { workers, statuses, volumes, pleg } = privateField<{ kubelets: Kubelet[] }>(cluster, '#components')
      .kubelets[1] as Kubelet;
    expect(
      [workers, statuses.entries, volumes.mounted, volumes.tokens, pleg.cache].map(({ size }) => size),
    ).toEqual([0, 0, 0, 0, 0]);
    const settled = cluster.trace.length;
    await cluster.sleep('1m');
    expect(
      cluster.trace.events.slice(settled).filter(({ kind }) => /^(cri|sync|pleg|status)/.test(kind)),
    ).toEqual([]);
  });
