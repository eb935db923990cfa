import { host } from '../sim/host.ts';
import { notesOf, notSimulated } from '../sim/notes.ts';
import type { Simulation } from '../sim/simulation.ts';

/**
 * Tells the user that a CEL feature isn't simulated, and what happens instead. An expression has no reference
 * to its cluster, so the note goes to the simulation that's currently running.
 */
export function noteNotSimulated(what: string, instead: string): void {
  if (host.simulation) notesOf(host.simulation as Simulation).add(notSimulated(what, instead));
}
