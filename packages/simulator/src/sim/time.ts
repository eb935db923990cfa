/** Virtual time and durations. The engine counts whole microseconds from the start of the simulation. */
import { civilDate, daysSince1970 } from './civil-date.ts';
import { memoized } from './memoized.ts';

/** A number of microseconds: either a time on the cluster's clock, or a duration. */
export type Micros = number & { readonly unit: 'us' };

/** A length of time, such as `'250ms'`, `'2s'`, `'1m30s'` or `'1h'`. */
export type Duration = Micros | `${number}${'us' | 'µs' | 'ms' | 's' | 'm' | 'h'}` | (string & {});

export const micros = (count: number): Micros => Math.round(count) as Micros;
export const millis = (count: number): Micros => micros(count * 1_000);
export const seconds = (count: number): Micros => micros(count * 1_000_000);

/** Nanoseconds per unit. Microseconds appear with both the micro sign and the Greek letter mu, as in Go. */
const unitNanos: Readonly<Record<string, number>> = {
  ns: 1,
  us: 1e3,
  µs: 1e3,
  μs: 1e3,
  ms: 1e6,
  s: 1e9,
  m: 6e10,
  h: 36e11,
};

/** Reads a duration in Go's syntax, as nanoseconds. If it's invalid, returns the text from the first bad part on. */
export function scanDuration(text: string): bigint | string {
  let rest = text.replace(/^[+-]/, '');
  if (rest === '0') return 0n;
  let nanos = 0n;
  do {
    const [part, whole, fraction = '', unit = ''] =
      /^(?=\.?\d)(\d*)(?:\.(\d*))?([nuµμm]?s|m|h)(?![^\d.])/.exec(rest) ?? [];
    if (!part) return rest;
    nanos +=
      (BigInt(whole + fraction) * BigInt(unitNanos[unit] as number)) /
      BigInt(`1${'0'.repeat(fraction.length)}`);
    rest = rest.slice(part.length);
  } while (rest);
  return text.startsWith('-') ? -nanos : nanos;
}

/** Parses a duration such as `1m30s` or `1.5h`, as Go does. Throws an Error if it's invalid. */
export function parseDuration(duration: Duration): Micros {
  return typeof duration === 'number' ? duration : parseDurationText(String(duration));
}

const parseDurationText = memoized((duration): Micros => {
  const nanos = scanDuration(duration);
  if (typeof nanos === 'string')
    throw new Error(
      `'${duration}' isn't a duration. Use a number with a unit, such as '500ms', '2s' or '1m30s'.`,
    );
  return micros(Number(nanos) / 1_000);
});

/** Formats a length of time as Go does: `315ms`, `1.5s`, `1m30s`, `2h0m0s`. */
export function formatDuration(span: Micros): string {
  if (span === 0) return '0s';
  const sign = span < 0 ? '-' : '';
  const all = Math.abs(span);
  if (all < 1) return `${sign}${decimal(all * 1_000)}ns`;
  if (all < 1_000) return `${sign}${decimal(all)}µs`;
  if (all < 1_000_000) return `${sign}${decimal(all / 1_000)}ms`;
  const hours = Math.floor(all / 3_600_000_000);
  const minutes = Math.floor((all % 3_600_000_000) / 60_000_000);
  const rest = `${decimal((all % 60_000_000) / 1_000_000)}s`;
  if (hours > 0) return `${sign}${hours}h${minutes}m${rest}`;
  return minutes > 0 ? `${sign}${minutes}m${rest}` : `${sign}${rest}`;
}

const decimal = (value: number): string => String(Math.round(value * 1e9) / 1e9);

/** The Unix time when every simulation starts: 2026-11-23T21:24:28Z, when we recorded the real cluster. */
export const EPOCH_SECONDS = 1_795_469_068;

/** Formats a virtual time like the API's `metav1.Time`: RFC 3339 in UTC, with whole seconds. */
export function rfc3339(at: Micros): string {
  return `${formatUnixTime(EPOCH_SECONDS + Math.floor(at / 1_000_000))}Z`;
}

/** Formats a virtual time like the API's `metav1.MicroTime`: RFC 3339 in UTC, with microseconds. */
export function rfc3339Micro(at: Micros): string {
  const fraction = String(at % 1_000_000).padStart(6, '0');
  return `${formatUnixTime(EPOCH_SECONDS + Math.floor(at / 1_000_000))}.${fraction}Z`;
}

/** Caches the last result of `formatUnixTime`, because most calls ask for the same second again. */
let lastFormatted = { unixSeconds: 0, text: '1970-01-01T00:00:00' };

/** Formats seconds since 1970 as `YYYY-MM-DDTHH:MM:SS`. */
function formatUnixTime(unixSeconds: number): string {
  if (unixSeconds === lastFormatted.unixSeconds) return lastFormatted.text;
  const days = Math.floor(unixSeconds / 86_400);
  const { year, month, day } = civilDate(days);
  const rest = unixSeconds - days * 86_400;
  const two = (n: number): string => String(n).padStart(2, '0');
  const text = `${year}-${two(month)}-${two(day)}T${two(Math.floor(rest / 3_600))}:${two(Math.floor((rest % 3_600) / 60))}:${two(rest % 60)}`;
  lastFormatted = { unixSeconds, text };
  return text;
}

/** Converts an RFC 3339 time in UTC to seconds since 1970. Returns undefined for any other format. */
export function parseRfc3339(text: string): number | undefined {
  const part = /^(\d{4})-(\d{2})-(\d{2})T(\d{2}):(\d{2}):(\d{2})(?:\.\d+)?Z$/.exec(text);
  if (!part) return undefined;
  const [year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0] = part.slice(1).map(Number);
  return daysSince1970({ year, month, day }) * 86_400 + hour * 3_600 + minute * 60 + second;
}
