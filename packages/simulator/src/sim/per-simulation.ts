import type { Simulation } from './simulation.ts';

/**
 * Declares a value that exists once per simulation, such as the nodes' disks. Call the returned function to
 * get the value.
 */
export const perSimulation =
  <T>(create: (sim: Simulation) => T) =>
  (sim: Simulation): T =>
    sim.instanceOf(create);

export type PerSimulation<T> = (sim: Simulation) => T;
