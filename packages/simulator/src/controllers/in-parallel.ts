import type { Simulation } from '../sim/simulation.ts';

/** Runs each task in its own process, waits for all of them, and returns their errors. */
export async function inParallel(
  sim: Simulation,
  name: string,
  tasks: readonly (() => Promise<void>)[],
): Promise<readonly unknown[]> {
  const errors: unknown[] = [];
  const processes = tasks.map((task) =>
    sim.spawn(name, async () => {
      try {
        await task();
      } catch (error) {
        errors.push(error);
      }
    }),
  );
  for (const process of processes) await sim.join(process);
  return errors;
}

/**
 * Runs tasks in batches of 1, 2, 4, 8 and so on. It stops after a batch with an error, because the remaining tasks would
 * probably fail too. Source: pkg/controller/replicaset, `slowStartBatch`, 1.36.4.
 */
export async function slowStart(
  sim: Simulation,
  name: string,
  tasks: readonly (() => Promise<void>)[],
): Promise<{ readonly errors: readonly unknown[]; readonly skipped: number }> {
  const remaining = [...tasks];
  for (let batch = 1; remaining.length > 0; batch *= 2) {
    const errors = await inParallel(sim, name, remaining.splice(0, batch));
    if (errors.length > 0) return { errors, skipped: remaining.length };
  }
  return { errors: [], skipped: 0 };
}
