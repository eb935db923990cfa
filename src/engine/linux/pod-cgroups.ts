/** What the kubelet does with Pods' cgroups without the runtime: it sets their memory limits, and removes them. */
import type { Simulation } from '../sim/simulation.ts';

/** Bytes, by the path of the cgroup. */
type Limits = (path: string) => number | undefined;

/** Kills all processes in the cgroup of the Pod with this uid. */
export type DestroyCgroup = (uid: string) => void;

const keyOf = (nodeName: string): string => `Pod cgroups of ${nodeName}`;

export function setPodMemoryLimits(sim: Simulation, nodeName: string, limits: Limits): void {
  sim.shared.set(keyOf(nodeName), limits);
}

export function podMemoryLimit(sim: Simulation, nodeName: string, path: string): number {
  const limits = sim.shared.get(keyOf(nodeName)) as Limits | undefined;
  return limits?.(path) ?? Number.POSITIVE_INFINITY;
}
