/**
 * Runs a function on request, but pauses after each run. All requests during a run or a pause share the next run.
 * Source: pkg/proxy/runner/bounded_frequency_runner.go, 1.36.4.
 */
import type { Simulation } from '../sim/simulation.ts';
import type { Micros } from '../sim/time.ts';

export interface RunnerOptions {
  readonly sim: Simulation;
  readonly name: string;
  /** The time from the end of one run to the start of the next. */
  readonly minInterval: Micros;
  /** The function to run. `requestedAt` is the time of the oldest request that this run serves. */
  work(requestedAt: Micros): Promise<void>;
}

export class BoundedFrequencyRunner {
  readonly #options: RunnerOptions;
  #request: { readonly at: Micros; readonly cause: number | undefined } | undefined;
  #isBusy = false;

  constructor(options: RunnerOptions) {
    this.#options = options;
  }

  /** Asks for a run, and returns at once. */
  run(): void {
    const { sim, name } = this.#options;
    this.#request ??= { at: sim.now, cause: sim.cause };
    if (this.#isBusy) return;
    this.#isBusy = true;
    sim.spawn(name, () => this.#loop());
  }

  async #loop(): Promise<void> {
    const { sim, work, minInterval } = this.#options;
    while (this.#request) {
      const { at, cause } = this.#request;
      this.#request = undefined;
      sim.cause = cause;
      await work(at);
      await sim.sleep(minInterval);
    }
    this.#isBusy = false;
  }
}
