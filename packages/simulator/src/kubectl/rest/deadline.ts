/** Implements `--request-timeout`. */

import { TransportError } from '../../api/client/transport-error.ts';
import type { Simulation } from '../../sim/simulation.ts';
import type { Micros } from '../../sim/time.ts';

const TIMED_OUT = 'net/http: request canceled (Client.Timeout exceeded while awaiting headers)';

/** Waits for `work`, but rejects with a TransportError after `timeout`. That doesn't cancel `work`. */
export async function withRequestTimeout<T>(
  sim: Simulation,
  timeout: Micros,
  work: () => Promise<T>,
): Promise<T> {
  const outcome = await sim.block<{ value: T } | { error: unknown }>('a response', (wake) => {
    const cancel = sim.after(timeout, () => wake({ error: new TransportError(TIMED_OUT) }));
    sim.spawn('kubectl request', async () => {
      try {
        wake({ value: await work() });
      } catch (error) {
        wake({ error });
      }
      cancel();
    });
  });
  if ('error' in outcome) throw outcome.error;
  return outcome.value;
}
