/** A real-time clock for a served cluster. It counts microseconds on Node's monotonic clock. */
import type { Micros, RealClock } from '#engine';

/** Waits up to this long use polling, because Node's timers only have millisecond precision. */
const POLLED_MICROS = 1_500;

/** Creates a clock that reads `start` when `performance.now()` is `origin`. */
export function wallClock(start: Micros, origin: number = performance.now()): RealClock {
  return createRealClock(() => Math.floor(start + (performance.now() - origin) * 1_000) as Micros);
}

/** Creates a clock from the time source `now`, which must never go backward. */
export function createRealClock(now: () => Micros): RealClock {
  let interrupt = (): void => {};
  return {
    now,
    interrupt: () => interrupt(),
    waitUntil: (at) =>
      new Promise((resolve) => {
        let timer: NodeJS.Timeout | undefined;
        let poll: NodeJS.Immediate | undefined;
        const done = (): void => {
          clearTimeout(timer);
          clearImmediate(poll);
          interrupt = () => {};
          resolve();
        };
        const check = (): void => {
          const left = at === undefined ? Number.POSITIVE_INFINITY : at - now();
          if (left <= 0) done();
          else if (left <= POLLED_MICROS) poll = setImmediate(check);
          else timer = setTimeout(check, Math.min((left - POLLED_MICROS) / 1_000, 2 ** 31 - 1));
        };
        interrupt = done;
        check();
      }),
  };
}
