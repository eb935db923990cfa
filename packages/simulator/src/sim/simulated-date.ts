/** Makes `Date` read the cluster's clock, so that a reader's code agrees with the timestamps in objects. */
import { EPOCH_SECONDS } from './time.ts';

/**
 * Replaces the global `Date`. Only the current time changes: `Date.now()`, `new Date()` and `Date()`.
 * @param clock returns the cluster's time in microseconds, or undefined for the computer's time
 */
export function simulateDate(clock: () => number | undefined): void {
  // biome-ignore lint/style/noRestrictedGlobals: this is the one place that changes a global for the reader's code
  const globals = globalThis;
  const original = globals.Date;
  const now = (): number => {
    const time = clock();
    return time === undefined ? original.now() : EPOCH_SECONDS * 1_000 + Math.floor(time / 1_000);
  };
  globals.Date = new Proxy(original, {
    apply: () => String(new original(now())),
    construct: (target, args, subclass) =>
      Reflect.construct(target, args.length > 0 ? args : [now()], subclass),
    get: (target, name) => (name === 'now' ? now : Reflect.get(target, name)),
  });
}
