/** Tracks killed threads or processes until they've ended. A WebContainer can't end one that's in an endless loop. */

/** How long the next run waits for the ports of a killed one. */
const PORTS_MS = 1_000;
/** How much longer a killed run gets before it counts as stuck. On a busy computer, a healthy one can take seconds. */
const STUCK_MS = 15_000;

const endsWithin = (ended: Promise<unknown>, ms: number): Promise<boolean> =>
  Promise.race([ended.then(() => true), new Promise<boolean>((resolve) => setTimeout(resolve, ms, false))]);

export class KilledRuns {
  #waiting: Promise<unknown> = Promise.resolve();
  #overdue = 0;

  async track(ended: Promise<unknown>, onStuck: () => void): Promise<void> {
    const inTime = endsWithin(ended, PORTS_MS);
    this.#waiting = Promise.all([this.#waiting, inTime]);
    if (await inTime) return;
    this.#overdue++;
    if (await endsWithin(ended, STUCK_MS)) this.#overdue--;
    else onStuck();
  }

  /** Resolves to false if a killed run may still hold its ports. The next run then needs virtual ones. */
  async waitForPorts(): Promise<boolean> {
    await this.#waiting;
    return this.#overdue === 0;
  }
}
