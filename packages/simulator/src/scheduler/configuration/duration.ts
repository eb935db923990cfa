/** Durations as Go reads and prints them: `15s`, `1h30m`, `10m0s`. Source: Go's time package, `ParseDuration` and `Duration.String`. */

import { scanDuration } from '../../sim/time.ts';

const NANOS_PER_SECOND = 1_000_000_000;

const nanosByUnit: Readonly<Record<string, number>> = {
  ns: 1,
  µs: 1_000,
  ms: 1_000_000,
  s: NANOS_PER_SECOND,
};

/** Parses a duration into nanoseconds. Returns 0 for an invalid one, which the decoder rejects earlier. */
export function durationNanos(text: string): number {
  const nanos = scanDuration(text);
  return typeof nanos === 'string' ? 0 : Number(nanos);
}

export function printDuration(nanos: number): string {
  const size = Math.abs(nanos);
  const sign = nanos < 0 ? '-' : '';
  if (size === 0) return '0s';
  for (const [unit, next] of [
    ['ns', 'µs'],
    ['µs', 'ms'],
    ['ms', 's'],
  ] as const) {
    if (size < (nanosByUnit[next] ?? 0)) return `${sign}${size / (nanosByUnit[unit] ?? 1)}${unit}`;
  }
  const seconds = size / NANOS_PER_SECOND;
  const minutes = Math.floor(seconds / 60);
  const rest = `${(size - minutes * 60 * NANOS_PER_SECOND) / NANOS_PER_SECOND}s`;
  if (minutes === 0) return sign + rest;
  const hours = Math.floor(minutes / 60);
  return hours === 0 ? `${sign}${minutes}m${rest}` : `${sign}${hours}h${minutes % 60}m${rest}`;
}
