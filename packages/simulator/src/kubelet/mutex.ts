import type { Simulation } from '../sim/simulation.ts';

/** A first-come, first-served lock for simulated processes. */
export class Mutex {
  readonly #sim: Simulation;
  /** One wake-up callback per waiting process. The list only exists while the mutex is locked. */
  #waiting: (() => void)[] | undefined;

  constructor(sim: Simulation) {
    this.#sim = sim;
  }

  async run<T>(work: () => Promise<T>): Promise<T> {
    if (this.#waiting) await this.#sim.block<void>('its turn', (wake) => this.#waiting?.push(wake));
    this.#waiting ??= [];
    try {
      return await work();
    } finally {
      const next = this.#waiting.shift();
      if (next) next();
      else this.#waiting = undefined;
    }
  }
}
