import { type PerSimulation, perSimulation } from '../../sim/per-simulation.ts';
import type { Operator } from './operator.ts';

/** Holds the object behind `cluster.etcd`. Empty until the engine simulates etcd's members individually. */
export const runningMembers: PerSimulation<{ operator?: Operator }> = perSimulation(() => ({}));
