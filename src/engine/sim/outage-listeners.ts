import { type PerSimulation, perSimulation } from './per-simulation.ts';

/** Each is called when a fault has changed `sim.outages`, before the component stops or starts. */
export const outageListeners: PerSimulation<Set<() => void>> = perSimulation(() => new Set());
