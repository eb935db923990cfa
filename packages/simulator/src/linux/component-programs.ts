import { type PerSimulation, perSimulation } from '../sim/per-simulation.ts';
import type { LinuxProcess } from './process.ts';

/**
 * The program in a Kubernetes component's image. Returns its exit status, or undefined to fall back to the
 * placeholder program for images that aren't simulated.
 */
export type ComponentProgram = (
  process: LinuxProcess,
  args: readonly string[],
) => Promise<number> | undefined;

/** The programs of Kubernetes' own images, by repository. It's empty without the cluster's option `kubeSystem`. */
export const componentPrograms: PerSimulation<Map<string, ComponentProgram>> = perSimulation(() => new Map());
