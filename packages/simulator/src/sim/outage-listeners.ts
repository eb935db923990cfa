import { type PerSimulation, perSimulation } from './per-simulation.ts';

/**
 * Listeners that are called after a fault changes `sim.outages`, and before the affected component stops or
 * starts.
 */
export const outageListeners: PerSimulation<Set<() => void>> = perSimulation(() => new Set());
