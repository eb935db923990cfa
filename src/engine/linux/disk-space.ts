/** Disks never fill up here, so programs that write enough to matter get a note. */
import { notesOf, notSimulated } from '../sim/notes.ts';
import { perSimulation } from '../sim/per-simulation.ts';
import type { Simulation } from '../sim/simulation.ts';

/** From this much on, a real node's `df` would look different. */
const NOTICEABLE_BYTES = 1_073_741_824;

const written = perSimulation(() => ({ bytes: 0 }));

/** Counts a write to a disk. @param isOverfull whether the volume now holds more than its claim's size */
export function countWrite(sim: Simulation, bytes: number, isOverfull: boolean): void {
  if ((written(sim).bytes += bytes) < NOTICEABLE_BYTES && !isOverfull) return;
  notesOf(sim).add(
    notSimulated(
      'disks that fill up',
      'A real disk runs out of space, and a real node evicts Pods before that. Here, only sizeLimit and limits on ephemeral-storage apply.',
    ),
  );
}
