import type { Simulation } from './simulation.ts';
import type { Micros } from './time.ts';

/**
 * Returns the result of `body`, or undefined if it takes longer than `limit`. In that case, `body` keeps running, and
 * its result or error is dropped.
 */
export async function withTimeout<T>(
  sim: Simulation,
  limit: Micros,
  body: () => Promise<T>,
): Promise<T | undefined> {
  let outcome: { readonly value?: T } | { readonly error: unknown } = {};
  const task = sim.spawn(`${sim.running}, with a time limit`, async () => {
    try {
      outcome = { value: await body() };
    } catch (error) {
      outcome = { error };
    }
  });
  await sim.block<void>('an answer, or the end of its time', (wake) => {
    const cancel = sim.after(limit, () => wake(undefined));
    task.whenOver(() => {
      cancel();
      wake(undefined);
    });
  });
  if ('error' in outcome) throw outcome.error;
  return outcome.value;
}
