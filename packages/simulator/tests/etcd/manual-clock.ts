import type { Clock } from '../../src/etcd/members/clock.ts';
import { type Micros, micros } from '../../src/sim/time.ts';

/** A clock that a test advances by hand. Timers fire in the same order as in a Simulation. */
export class ManualClock implements Clock {
  now = micros(0);
  /** The pending timers in reverse order, so that the next to fire is last. */
  readonly #timers: { readonly at: Micros; readonly fire: () => void }[] = [];

  after(span: Micros, fire: () => void): () => void {
    const timers = this.#timers;
    const timer = { at: micros(this.now + span), fire };
    timers.splice(timers.findLastIndex(({ at }) => at > timer.at) + 1, 0, timer);
    return () => {
      const index = timers.indexOf(timer);
      if (index >= 0) timers.splice(index, 1);
    };
  }

  /** Fires timers up to `time`. If `isDone` becomes true, stops after the timers due at that instant. */
  runUntil(time: number, isDone?: () => boolean): void {
    let end = micros(time);
    for (let next = this.#timers.at(-1); next && next.at <= end; next = this.#timers.at(-1)) {
      this.#timers.pop();
      this.now = next.at;
      next.fire();
      if (isDone?.()) end = this.now;
    }
    this.now = end;
  }
}
