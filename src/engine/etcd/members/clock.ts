import type { Micros } from '../../sim/time.ts';

/** All that etcd's members need from a simulation. They use callbacks instead of processes, so they're cheap to run. */
export interface Clock {
  readonly now: Micros;
  /** Returns a function that cancels the timer. */
  after(span: Micros, fire: () => void): () => void;
}
