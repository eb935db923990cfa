import { retryWithBackoff } from '../api/client/retry.ts';
import type { Simulation } from '../sim/simulation.ts';
import type { Micros } from '../sim/time.ts';

/** Runs `work` forever, and sleeps for `span` before each run. Source: apimachinery/pkg/util/wait `Until`. */
export function repeat(sim: Simulation, name: string, span: Micros, work: () => void | Promise<void>): void {
  sim.spawn(name, async () => {
    sim.step = undefined;
    for (;;) {
      await sim.sleep(span);
      sim.cause = undefined;
      await retryWithBackoff(sim, name, async () => work());
    }
  });
}
