/** After any sequence of creations, crashes, outages and deletions, a node settles and keeps nothing. */
import { expect, test } from 'vitest';
import type { Node } from '../../../src/engine/containerd/task.ts';
import { Cluster } from '../../../src/engine/index.ts';
import type { Directory } from '../../../src/engine/linux/files.ts';
import { find } from '../../../src/engine/linux/files.ts';
import { RandomStream } from '../../../src/engine/sim/random.ts';
import type { Simulation } from '../../../src/engine/sim/simulation.ts';
import { privateField } from '../private-field.ts';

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

test.each([1, 2, 3, 4])('sequence %i', async (seed) => {
  const cluster = new Cluster({ nodes: 1 });
  const random = new RandomStream(seed, 'sequence');
  const alive: string[] = [];
  for (let step = 0; step < 14; step++) {
    const choice = random.below(10);
    if (choice < 6 || alive.length === 0) {
      const name = `pod-${step}`;
      const spec = specs[random.below(specs.length)];
      await cluster.create({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec } as never);
      alive.push(name);
    } else if (choice < 9) {
      const [name] = alive.splice(random.below(alive.length), 1);
      await cluster.kubectl(`delete pod ${name} --wait=false ${choice === 8 ? '--force' : ''}`);
    } else {
      await cluster.setFaults([{ node: 'node-1' }]);
      await cluster.sleep('15s');
      await cluster.setFaults([]);
    }
    await cluster.sleep(`${random.below(6_000)}ms`);
  }
  await cluster.kubectl('delete pods --all');
  await cluster.sleep('3m');
  const { shared } = privateField<Simulation>(cluster, '#sim');
  const { sandboxes, tasks, runc, cni } = shared.get('containerd/node-1') as Node;
  const disk = shared.get('disk/node-1') as Directory;
  expect({
    sandboxes: sandboxes.size,
    tasks: tasks.size,
    processes: runc.containers.size,
    addresses: [...cni.leases.keys()],
    podFolders: names(disk, '/var/lib/kubelet/pods'),
    logFolders: names(disk, '/var/log/pods'),
  }).toEqual({
    sandboxes: 0,
    tasks: 0,
    processes: 0,
    addresses: ['last_reserved_ip.0'],
    podFolders: [],
    logFolders: [],
  });
});
