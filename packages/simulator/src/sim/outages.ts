/** The part of the Simulation that `Outages` uses. */
interface Kernel {
  block<T>(waitsFor: string, register: (wake: (value: T) => void) => void): Promise<T>;
}

/** The components that are down right now, by name. cluster/faults.ts says what an outage means for each one. */
export class Outages {
  readonly #sim: Kernel;
  #names: ReadonlySet<string> = new Set();
  #waiting: (() => void)[] = [];

  constructor(sim: Kernel) {
    this.#sim = sim;
  }

  get names(): ReadonlySet<string> {
    return this.#names;
  }

  has(name: string): boolean {
    return this.#names.has(name);
  }

  /** Blocks until the named component works again. */
  async waitUntilUp(name: string): Promise<void> {
    while (this.has(name))
      await this.#sim.block<void>(`${name} to be back`, (wake) => this.#waiting.push(() => wake(undefined)));
  }

  /** Replaces the list of components that are down. */
  set(names: Iterable<string>): void {
    this.#names = new Set(names);
    for (const wake of this.#waiting.splice(0)) wake();
  }
}
