import { perSimulation } from '../sim/per-simulation.ts';

type Part = 'node' | 'component' | 'registry' | 'image' | 'hook';

/** A fault, which names one broken part of the cluster: `{ node: 'node-1' }`. See `Fault` in faults.ts. */
type NamedPart = { [P in Part]: Readonly<Record<P, string>> }[Part];

/** The faults that are in effect right now. */
export const activeFaults = perSimulation((): { list: readonly NamedPart[] } => ({ list: [] }));
