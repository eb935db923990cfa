/** Measures time and memory per Pod, on one node and on many. Neither should grow with the Pod count. */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { Cluster } from '#engine';
import type { Bench, Measures } from './bench.ts';

const sizes = [
  { nodes: 1, pods: 28 },
  { nodes: 1, pods: 55 },
  { nodes: 1, pods: 110 },
  { nodes: 250, pods: 250 },
  { nodes: 500, pods: 500 },
  { nodes: 1_000, pods: 1_000 },
];

export const bench: Bench = {
  name: 'node',
  async run() {
    setFlagsFromString('--expose-gc');
    const collect = runInNewContext('gc') as () => void;
    const heap = (): number => {
      collect();
      return process.memoryUsage().heapUsed;
    };
    // Retain the clusters. Collecting one during a later measurement would make that result too low.
    const retained: Cluster[] = [];
    const measure = async (nodes: number, pods: number): Promise<Measures> => {
      const [bytes, began] = [heap(), process.cpuUsage()];
      const cluster = await createClusterWithPods(nodes, pods);
      retained.push(cluster);
      const { user, system } = process.cpuUsage(began);
      const name = `${pods} Pods on ${nodes} node${nodes > 1 ? 's' : ''}`;
      return {
        [`${name}: cpuMsPerPod`]: Math.round((user + system) / pods / 10) / 100,
        [`${name}: kilobytesPerPod`]: Math.round((heap() - bytes) / pods / 1_000),
        [`${name}: eventsPerPod`]: Math.round(cluster.trace.length / pods),
      };
    };
    // V8 needs a while to optimize.
    for (let round = 0; round < 3; round++) await measure(2, 200);
    const measures: Measures = {};
    for (const { nodes, pods } of sizes) Object.assign(measures, await measure(nodes, pods));
    return measures;
  },
};

/** Creates a cluster with ready Pods. They bypass the scheduler, which has its own benchmark. */
async function createClusterWithPods(nodes: number, pods: number): Promise<Cluster> {
  const cluster = new Cluster({ nodes });
  const names = Array.from({ length: pods }, (_, index) => `pod-${index}`);
  await Promise.all(
    names.map((name, index) =>
      cluster.create({
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: { name },
        spec: { nodeName: `node-${(index % nodes) + 1}`, containers: [{ name: 'web', image: 'nginx' }] },
      }),
    ),
  );
  for (const pod of names) await cluster.until({ pod, condition: 'Ready' });
  return cluster;
}
