/** Simulated disks never fill up. If programs write enough for that to matter, a note tells the reader. */
import { notesOf, notSimulated } from '../sim/notes.ts';
import { perSimulation } from '../sim/per-simulation.ts';
import type { Simulation } from '../sim/simulation.ts';

/** The total of written bytes that triggers the note. It's enough to show up in a real node's `df`. */
const NOTICEABLE_BYTES = 1_073_741_824;

const written = perSimulation(() => ({ bytes: 0 }));

/**
 * Counts a write to a disk.
 * @param isOverfull Whether a PersistentVolume now holds more than its capacity.
 */
export function countWrite(sim: Simulation, bytes: number, isOverfull: boolean): void {
  if ((written(sim).bytes += bytes) < NOTICEABLE_BYTES && !isOverfull) return;
  notesOf(sim).add(
    notSimulated(
      'disks that fill up',
      'A real disk runs out of space, and a real node evicts Pods before that. Here, only sizeLimit and limits on ephemeral-storage apply.',
    ),
  );
}
