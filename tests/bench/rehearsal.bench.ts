/**
 * Times a rehearsal (four simulated disruptions) of one Deployment with three replicas, and of ten
 * Deployments. One should take at most two seconds, and ten at most ten times the CPU time of one.
 */
import { rehearse } from '../../src/extras/rehearsal/core/rehearse.ts';
import { defaultSetup } from '../../src/extras/rehearsal/core/report.ts';
import { app, budget } from '../extras/rehearsal/core/manifests.ts';
import { type Bench, median } from './bench.ts';

async function measure(deployments: number): Promise<{ ms: number; cpuMs: number }> {
  const text = Array.from({ length: deployments }, (_, index) => `web-${index}`)
    .map(
      (name) => app({ name }) + budget({ maxUnavailable: 1, selector: { matchLabels: { app: name } } }, name),
    )
    .join('');
  const [began, usage] = [performance.now(), process.cpuUsage()];
  await rehearse(text, defaultSetup, { isQuick: true });
  const { user, system } = process.cpuUsage(usage);
  return { ms: performance.now() - began, cpuMs: (user + system) / 1_000 };
}

export const bench: Bench = {
  name: 'rehearsal',
  async run() {
    const first = await measure(1);
    const later = [await measure(1), await measure(1), await measure(1)];
    const ten = await measure(10);
    // Measure again, because the earlier rounds include JIT warm-up, which would skew the ratio.
    const warm = [await measure(1), await measure(1), await measure(1)];
    return {
      firstMs: Math.round(first.ms),
      laterMs: median(later.map(({ ms }) => ms)),
      goalMs: 2_000,
      tenCpuMs: Math.round(ten.cpuMs),
      tenToOne: median(warm.map(({ cpuMs }) => ten.cpuMs / cpuMs)),
      tenToOneGoal: 10,
    };
  },
};
