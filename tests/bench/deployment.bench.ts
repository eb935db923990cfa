/** Measures the CPU time per Pod to roll out a Deployment. It shouldn't grow with the cluster's size. */
import { Cluster } from '#engine';
import { type Bench, median } from './bench.ts';

const PODS_PER_NODE = 50;
const [SMALL, LARGE] = [1_000, 5_000];

export const bench: Bench = {
  name: 'deployment',
  async run() {
    // Discard the first run, which loads and compiles the engine and would skew the ratio.
    await cpuMsPerPod(SMALL);
    const before = await cpuMsPerPod(SMALL);
    const large = await cpuMsPerPod(LARGE);
    const small = (before + (await cpuMsPerPod(SMALL))) / 2;
    return {
      [`cpuMsPerPodOf${SMALL}`]: median([small]),
      [`cpuMsPerPodOf${LARGE}`]: median([large]),
      [`timePerPodAt${LARGE}Over${SMALL}`]: median([large / small]),
      aim: 1.3,
    };
  },
};

async function cpuMsPerPod(pods: number): Promise<number> {
  const before = process.cpuUsage();
  const cluster = new Cluster({ nodes: pods / PODS_PER_NODE });
  await cluster.kubectl(`create deployment web --image nginx --replicas ${pods}`);
  const { exitCode, stderr } = await cluster.kubectl('rollout status deployment web --timeout 20m');
  if (exitCode !== 0) throw new Error(stderr);
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1_000 / pods;
}
