/**
 * Patches `Date` and `Math.random`, so that controllers and admission hooks get simulated values, even in a
 * plain Node.js program. Code that runs outside the simulation still gets the real ones.
 */
import { host } from '../sim/host.ts';
import { simulateDate } from '../sim/simulated-date.ts';
import { simulateRandom } from '../sim/simulated-random.ts';

export function useClusterDate(): void {
  if (host.hasClusterDate) return;
  host.hasClusterDate = true;
  simulateRandom(host);
  simulateDate(() => (host.simulation?.running ? host.simulation.now : undefined));
}
