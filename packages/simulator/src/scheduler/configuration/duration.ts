/** Durations as Go reads and prints them: `15s`, `1h30m`, `10m0s`. Source: Go's time package, `ParseDuration` and `Duration.String`. */

import { formatDuration, type Micros, scanDuration } from '../../sim/time.ts';

/** Parses a duration into nanoseconds. Returns 0 for an invalid one, which the decoder rejects earlier. */
export function durationNanos(text: string): number {
  const nanos = scanDuration(text);
  return typeof nanos === 'string' ? 0 : Number(nanos);
}

export const printDuration = (nanos: number): string => formatDuration((nanos / 1_000) as Micros);
