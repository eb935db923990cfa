/** A full node, and many nodes with a Pod each. Time and memory for each Pod should stay the same as they grow. */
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
    // If they were collected during a later measurement, it would seem to need less memory.
    const kept: Cluster[] = [];
    const measure = async (nodes: number, pods: number): Promise<Measures> => {
      const [bytes, began] = [heap(), process.cpuUsage()];
      const cluster = await filled(nodes, pods);
      kept.push(cluster);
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

/** Each Pod names its node, because the scheduler has a bench of its own. */
async function filled(nodes: number, pods: number): Promise<Cluster> {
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
