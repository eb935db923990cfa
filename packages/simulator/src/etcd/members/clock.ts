import type { Micros } from '../../sim/time.ts';

/**
 * The simulated clock that etcd's members use. They run on timer callbacks, which are cheaper than processes.
 */
export interface Clock {
  readonly now: Micros;
  /** Calls `fire` after the delay `span`. Returns a function that cancels the timer. */
  after(span: Micros, fire: () => void): () => void;
}
