/** Retries failed requests with exponential backoff. Source: client-go tools/cache/reflector.go. */
import type { Simulation } from '../../sim/simulation.ts';
import { micros, millis, seconds } from '../../sim/time.ts';
import { StatusError } from '../status.ts';

const FIRST_WAIT = millis(800);
const LONGEST_WAIT = seconds(30);

/** Calls `attempt` until it succeeds. Logs each API error, and doubles the wait up to `LONGEST_WAIT`. */
export async function retryWithBackoff<T>(
  sim: Simulation,
  name: string,
  attempt: () => Promise<T>,
): Promise<T> {
  for (let wait = FIRST_WAIT; ; wait = micros(Math.min(wait * 2, LONGEST_WAIT))) {
    try {
      return await attempt();
    } catch (error) {
      if (!(error instanceof StatusError)) throw error;
      sim.log(`${name}: ${error.message}`);
    }
    await sim.sleep(wait);
  }
}
