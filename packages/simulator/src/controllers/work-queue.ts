/**
 * The keys of the objects that a controller still has to sync, such as `default/nginx`. A key that's added twice is
 * synced once, and never by two workers at the same time. A failed sync is retried after a delay that doubles each
 * time.
 * Source: client-go util/workqueue, `Typed`, `delayingType` and `DefaultTypedControllerRateLimiter`, 1.36.4.
 */

import { type KubeObject, objectKey } from '../api/object.ts';
import { StatusError } from '../api/status.ts';
import type { Simulation } from '../sim/simulation.ts';
import { type Micros, micros, millis, seconds } from '../sim/time.ts';
import { UNTRACED } from '../trace/trace.ts';

const BACKOFF = { first: millis(5), max: seconds(1_000) };
/** After a burst of 100 retries, the whole queue is limited to ten retries a second. */
const RETRY_INTERVAL = millis(100);
const RETRY_BURST = 100;

export interface WorkQueueOptions {
  readonly sim: Simulation;
  /** The prefix for log messages, and for the names of the worker processes. */
  readonly name: string;
  /** Reconciles one object. To have the key retried, throw a StatusError or a Retry. */
  readonly sync: (key: string) => Promise<void>;
  /** How many keys are handled at the same time. */
  readonly workers: number;
  /** After this many failures in a row, the key is dropped until it's added again. By default, there's no limit. */
  readonly retriesMax?: number;
  /** The delay after a key's first failure, and the longest delay. */
  readonly backoff?: { readonly first?: Micros; readonly max: Micros };
  /** Called with the delay whenever a failed key is scheduled for a retry. */
  readonly onRetry?: (key: string, after: Micros) => void;
}

/** Makes the queue retry a sync. The delay is `after`, or else the queue's back-off. */
export class Retry extends Error {
  override readonly name = 'Retry';
  readonly after: Micros | undefined;

  constructor(message: string, after?: Micros) {
    super(message);
    this.after = after;
  }
}

export class WorkQueue {
  readonly #options: WorkQueueOptions;
  /** The keys that wait for a worker, each with the trace event that caused it to be added. */
  readonly #waiting = new Map<string, number | undefined>();
  readonly #working = new Set<string>();
  readonly #scheduledAt = new Map<string, Micros>();
  readonly #failures = new Map<string, number>();
  /** The earliest time for the next retry of any key. */
  #retryAt = Number.NEGATIVE_INFINITY;
  #started = false;

  constructor(options: WorkQueueOptions) {
    this.#options = options;
  }

  /**
   * Starts the workers. Keys that were added during the untraced startup get the caller's cause in the trace.
   */
  start(): void {
    this.#started = true;
    for (const [key, cause] of this.#waiting)
      if (cause === UNTRACED) this.#waiting.set(key, this.#options.sim.cause);
    this.#startWorkers();
  }

  add(key: string): void {
    this.#add(key, this.#options.sim.cause);
  }

  /** Adds an object's key. It's an arrow function, so you can pass it as a handler. */
  readonly enqueue = (object: KubeObject): void => this.add(objectKey(object));

  /** Adds the key after a delay. If the key is already scheduled, the earlier time wins. */
  addAfter(key: string, delay: Micros): void {
    const { sim } = this.#options;
    if (delay <= 0) return this.add(key);
    const at = micros(sim.now + delay);
    if ((this.#scheduledAt.get(key) ?? Number.POSITIVE_INFINITY) <= at) return;
    this.#scheduledAt.set(key, at);
    const { cause } = sim;
    sim.after(delay, () => {
      if (this.#scheduledAt.get(key) !== at) return;
      this.#scheduledAt.delete(key);
      this.#add(key, cause);
    });
  }

  /** How often the sync of this key has failed since it last succeeded. */
  failures(key: string): number {
    return this.#failures.get(key) ?? 0;
  }

  #add(key: string, cause: number | undefined): void {
    this.#waiting.set(key, cause === UNTRACED && this.#started ? undefined : cause);
    this.#startWorkers();
  }

  #startWorkers(): void {
    if (!this.#started) return;
    const { sim, name, workers } = this.#options;
    for (const [key, cause] of this.#waiting) {
      if (this.#working.size >= workers) return;
      if (this.#working.has(key)) continue;
      this.#waiting.delete(key);
      this.#working.add(key);
      sim.spawn(`${name} ${key}`, async () => {
        sim.cause = cause;
        sim.step = undefined;
        try {
          await this.#handle(key);
        } finally {
          this.#working.delete(key);
          this.#startWorkers();
        }
      });
    }
  }

  async #handle(key: string): Promise<void> {
    try {
      await this.#options.sync(key);
      this.#failures.delete(key);
    } catch (error) {
      if (error instanceof Retry && error.after !== undefined) {
        this.#failures.delete(key);
        this.addAfter(key, error.after);
        return;
      }
      this.#retry(key);
      if (error instanceof Retry) return;
      // Any error that isn't from the API server is a bug in the engine.
      if (!(error instanceof StatusError)) throw error;
      // Don't log NotFound and Conflict errors, which are routine.
      if (![404, 409].includes(error.status.code))
        this.#options.sim.log(`${this.#options.name}: error syncing ${key}: ${error.message}`);
    }
  }

  #retry(key: string): void {
    const { sim, retriesMax = Number.POSITIVE_INFINITY, backoff } = this.#options;
    const failures = this.failures(key);
    if (failures >= retriesMax) {
      this.#failures.delete(key);
      return;
    }
    this.#failures.set(key, failures + 1);
    this.#retryAt = Math.max(this.#retryAt, sim.now - RETRY_BURST * RETRY_INTERVAL) + RETRY_INTERVAL;
    const { first, max } = { ...BACKOFF, ...backoff };
    const keyBackoff = Math.min(first * (1 << Math.min(failures, 20)), max);
    const after = micros(Math.max(keyBackoff, this.#retryAt - sim.now));
    this.#options.onRetry?.(key, after);
    this.addAfter(key, after);
  }
}
