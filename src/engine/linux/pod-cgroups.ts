/** The memory limits of Pods' cgroups. The kubelet sets them without the runtime, before it asks for a sandbox. */
import type { Simulation } from '../sim/simulation.ts';

/** Bytes, by the path of the cgroup. */
type Limits = (path: string) => number | undefined;

const keyOf = (nodeName: string): string => `Pod cgroups of ${nodeName}`;

export function setPodMemoryLimits(sim: Simulation, nodeName: string, limits: Limits): void {
  sim.shared.set(keyOf(nodeName), limits);
}

export function podMemoryLimit(sim: Simulation, nodeName: string, path: string): number {
  const limits = sim.shared.get(keyOf(nodeName)) as Limits | undefined;
  return limits?.(path) ?? Number.POSITIVE_INFINITY;
}
