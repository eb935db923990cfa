/** The disk of each node, which all programs on that node share. */

import { type PerSimulation, perSimulation } from '../sim/per-simulation.ts';
import type { Simulation } from '../sim/simulation.ts';
import { type Directory, directory } from './files.ts';

export function diskOf(sim: Simulation, nodeName: string): Directory {
  let disk = disks(sim).get(nodeName);
  if (!disk) disks(sim).set(nodeName, (disk = directory()));
  return disk;
}

const disks: PerSimulation<Map<string, Directory>> = perSimulation(() => new Map());

/** A node's /etc/hosts before anyone edits it. */
export const initialHosts = (nodeName: string, address: string): string =>
  `127.0.0.1\tlocalhost\n${address}\t${nodeName}\n`;
