import { host } from '../sim/host.ts';
import { notesOf, notSimulated } from '../sim/notes.ts';
import type { Simulation } from '../sim/simulation.ts';

/** Says what the cluster doesn't simulate. An expression doesn't know its cluster, so the note goes to the running one. */
export function noteNotSimulated(what: string, instead: string): void {
  if (host.simulation) notesOf(host.simulation as Simulation).add(notSimulated(what, instead));
}
