/**
 * The kubelet manages each Pod's cgroup directly, without containerd. The kubelet sets the cgroup's memory
 * limit, and later removes the cgroup.
 */

import { type PerSimulation, perSimulation } from '../sim/per-simulation.ts';
import type { Simulation } from '../sim/simulation.ts';

/** Given a cgroup's path, returns its memory limit in bytes, if it has one. */
type Limits = (path: string) => number | undefined;

/** Kills all processes in the cgroup of the Pod with this uid. */
export type DestroyCgroup = (uid: string) => void;

export function setPodMemoryLimits(sim: Simulation, nodeName: string, limits: Limits): void {
  limitsByNode(sim).set(nodeName, limits);
}

export function podMemoryLimit(sim: Simulation, nodeName: string, path: string): number {
  const limits = limitsByNode(sim).get(nodeName);
  return limits?.(path) ?? Number.POSITIVE_INFINITY;
}

const limitsByNode: PerSimulation<Map<string, Limits>> = perSimulation(() => new Map());
