import type { Host } from '#engine';
import { simulateDate } from '../../engine/sim/simulated-date.ts';

/** Makes `Date` read the cluster's clock everywhere in a program, so that a run can be repeated. */
export function useProgramDate(host: Host): void {
  host.simulation = undefined;
  simulateDate(() => host.simulation?.now ?? 0);
}
