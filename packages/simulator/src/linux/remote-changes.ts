/**
 * Counts the changes that commands make to nodes and containers through `ssh` or `kubectl exec`. Most of these
 * changes, such as writing a file, leave no event in the trace.
 */
import { type PerSimulation, perSimulation } from '../sim/per-simulation.ts';
import type { Simulation } from '../sim/simulation.ts';
import type { User } from './credentials.ts';

export const remoteChanges: PerSimulation<{ count: number }> = perSimulation(() => ({ count: 0 }));

/** Returns a copy of the user whose changes are counted. Child processes inherit their parent's user. */
export const asRemoteUser = (sim: Simulation, user: User): User => ({
  ...user,
  onChange: () => remoteChanges(sim).count++,
});
