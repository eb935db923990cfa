import type { Host } from '#engine';
import type { host as engineHost } from '../../engine/sim/host.ts';
import type { RandomStream } from '../../engine/sim/random.ts';
import { simulateDate } from '../../engine/sim/simulated-date.ts';
import { simulateRandom } from '../../engine/sim/simulated-random.ts';

/** Everywhere in a program, `Date` reads the cluster's clock and `Math.random` follows the seed, so a run can be repeated. */
export function useProgramDate(host: Host): void {
  host.simulation = undefined;
  const whole = host as typeof engineHost;
  whole.dateReadAt = undefined;
  simulateDate(() => {
    const now = host.simulation?.now ?? 0;
    whole.dateReadAt ??= now;
    return now;
  });
  // A program's first line may still set the seed.
  let stream: RandomStream | undefined;
  simulateRandom(whole, () => (stream ??= whole.randomStream(host.seed)));
}
