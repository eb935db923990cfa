/** Converts the system time to the engine's time, in microseconds since EPOCH_SECONDS. */
import { EPOCH_SECONDS, type Micros, millis } from '@one-pod/simulator/sim/time.ts';

/**
 * Returns a function that reads the time. It never goes backward, even if the system's clock does, and it catches up
 * after the machine has been asleep. The engine's time begins at EPOCH_SECONDS, so it's never earlier than that.
 */
export function createSystemClock(): () => Micros {
  let offsetMs = 0;
  return () => {
    const system = Date.now() - EPOCH_SECONDS * 1_000;
    const monotonic = performance.now();
    offsetMs = Math.max(offsetMs, system - monotonic);
    return millis(monotonic + offsetMs);
  };
}
