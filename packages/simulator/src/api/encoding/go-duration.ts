/** Parses durations such as `1h30m`, with the range and error messages of Go's `time.ParseDuration`. */
import { scanDuration } from '../../sim/time.ts';
import { goQuote } from './go-quote.ts';

/** Returns nanoseconds, or Go's error message. */
export function goDuration(text: string): bigint | string {
  const scanned = scanDuration(text);
  if (typeof scanned === 'bigint' && BigInt.asIntN(64, scanned) === scanned) return scanned;
  const unit = typeof scanned === 'string' ? /^(?:\d+\.?\d*|\.\d+)([^\d.]*)/.exec(scanned)?.[1] : undefined;
  const why = unit === undefined ? 'invalid' : unit ? `unknown unit ${goQuote(unit)} in` : 'missing unit in';
  return `time: ${why} duration ${goQuote(text)}`;
}

export function durationError(text: string): string | undefined {
  const parsed = goDuration(text);
  return typeof parsed === 'string' ? parsed : undefined;
}
