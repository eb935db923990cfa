/**
 * Gives controllers and admission hooks the cluster's time and random numbers, even in a Node.js program that only
 * imports the engine. The rest of such a program keeps the computer's.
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
