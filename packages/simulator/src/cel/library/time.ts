/**
 * CEL's timestamps and durations, in nanoseconds. Source: common/types/{timestamp,duration}.go, cel-go
 * 0.26.0.
 */

import { goDuration } from '../../api/encoding/go-duration.ts';
import { goQuote } from '../../api/encoding/go-quote.ts';
import { timeZoneNamed } from '../../api/time-zones.ts';
import { type CivilDate, civilDate, daysSince1970 } from '../../sim/civil-date.ts';
import { EPOCH_SECONDS } from '../../sim/time.ts';
import { isInt } from '../integers.ts';
import { noteNotSimulated } from '../note.ts';
import { type Overload, overload } from '../overload.ts';
import { CelError, type CelValue, Duration, Timestamp } from '../values.ts';

export const SECOND = 1_000_000_000n;
const DAY = 86_400n * SECOND;
/** The range of valid timestamps, from year 1 through year 9999. */
const EARLIEST = -62_135_596_800n * SECOND;
const LATEST = 253_402_300_800n * SECOND;

export const timestampInRange = (nanos: bigint): CelValue =>
  nanos >= EARLIEST && nanos < LATEST ? new Timestamp(nanos) : new CelError('timestamp overflow');

export const durationInRange = (nanos: bigint): CelValue =>
  isInt(nanos) ? new Duration(nanos) : new CelError('duration overflow');

/** Parses an RFC 3339 timestamp, such as `2024-01-02T03:04:05Z`. Returns undefined if it's invalid. */
export function parseTimestamp(text: string): Timestamp | undefined {
  const match =
    /^(\d{4})-(\d{2})-(\d{2})T(\d{2}):(\d{2}):(\d{2})(?:[.,](\d+))?(?:Z|([+-])(\d{2}):(\d{2}))$/.exec(text);
  if (!match) return undefined;
  const [, year = 0, month = 0, day = 0, hours = 0, minutes = 0, seconds = 0] = match.map(Number);
  if (month < 1 || month > 12 || day < 1 || day > daysIn(year, month)) return undefined;
  if (hours > 23 || minutes > 59 || seconds > 59) return undefined;
  const offsetMinutes = Number(match[9] ?? 0) * 60 + Number(match[10] ?? 0);
  const offset = match[8] === '-' ? -offsetMinutes : offsetMinutes;
  const fraction = BigInt((match[7] ?? '').slice(0, 9).padEnd(9, '0'));
  const wall = BigInt(daysSince1970({ year, month, day }) * 86_400 + hours * 3600 + minutes * 60 + seconds);
  return new Timestamp((wall - BigInt(offset * 60)) * SECOND + fraction, offset);
}

/** Formats a timestamp as RFC 3339, with its original UTC offset. */
export function printTimestamp({ nanos, offsetMinutes }: Timestamp): string {
  const { year, month, day, hours, minutes, seconds, fraction } = toTimeParts(nanos, offsetMinutes);
  const two = (value: number): string => String(value).padStart(2, '0');
  const date = `${String(year).padStart(4, '0')}-${two(month)}-${two(day)}`;
  const offset = `${two(Math.floor(Math.abs(offsetMinutes) / 60))}:${two(Math.abs(offsetMinutes) % 60)}`;
  const sign = offsetMinutes < 0 ? '-' : '+';
  const zone = offsetMinutes === 0 ? 'Z' : sign + offset;
  return `${date}T${two(hours)}:${two(minutes)}:${two(seconds)}${printFraction(fraction)}${zone}`;
}

const printFraction = (nanos: bigint): string =>
  nanos === 0n ? '' : `.${String(nanos).padStart(9, '0').replace(/0+$/, '')}`;

/** Formats a duration in seconds, such as `90s` or `1.5s`. */
export function printDuration({ nanos }: Duration): string {
  const size = nanos < 0n ? -nanos : nanos;
  return `${nanos < 0n ? '-' : ''}${size / SECOND}${printFraction(size % SECOND)}s`;
}

/** Parses a duration such as `1h30m`. Returns undefined if it's invalid. Source: Go's time.ParseDuration. */
export function parseDuration(text: string): Duration | undefined {
  const nanos = goDuration(text);
  return typeof nanos === 'string' ? undefined : new Duration(nanos);
}

/** The number of days in a month. */
const daysIn = (year: number, month: number): number =>
  month === 12
    ? 31
    : daysSince1970({ year, month: month + 1, day: 1 }) - daysSince1970({ year, month, day: 1 });

interface TimeParts extends CivilDate {
  readonly hours: number;
  readonly minutes: number;
  readonly seconds: number;
  readonly fraction: bigint;
  readonly dayOfYear: number;
  readonly dayOfWeek: number;
}

function toTimeParts(nanos: bigint, offsetMinutes: number): TimeParts {
  const local = nanos + BigInt(offsetMinutes * 60) * SECOND;
  const inDay = ((local % DAY) + DAY) % DAY;
  const days = Number((local - inDay) / DAY);
  const date = civilDate(days);
  const seconds = Number(inDay / SECOND);
  return {
    ...date,
    hours: Math.floor(seconds / 3600),
    minutes: Math.floor(seconds / 60) % 60,
    seconds: seconds % 60,
    fraction: inDay % SECOND,
    dayOfYear: days - daysSince1970({ year: date.year, month: 1, day: 1 }),
    // January 1, 1970 was a Thursday, which is day 4.
    dayOfWeek: (((days + 4) % 7) + 7) % 7,
  };
}

/** How many minutes a zone is ahead of UTC at a time. The zone is a name, or an offset such as `-05:00`. */
function offsetOf(zone: string, nanos: bigint): number | CelError {
  if (zone === '' || zone === 'UTC' || zone === 'Local') return 0;
  const [hours = '', minutes] = zone.split(/:(.*)/s);
  if (minutes !== undefined) {
    const invalid = [hours, minutes].find((part) => !/^[+-]?\d+$/.test(part));
    if (invalid !== undefined)
      return new CelError(`strconv.Atoi: parsing ${goQuote(invalid)}: invalid syntax`);
    return Number(hours) * 60 + (zone.startsWith('-') ? -1 : 1) * Number(minutes);
  }
  const named = timeZoneNamed(zone);
  if (!named) return new CelError(`unknown time zone ${zone}`);
  const at = Number(nanos / SECOND);
  if (at < EPOCH_SECONDS)
    noteNotSimulated('the past rules of time zones', 'For an earlier date, the local time may be wrong.');
  return named(at).offset / 60;
}

const fields: readonly (readonly [name: string, id: string, of: (time: TimeParts) => number])[] = [
  ['getFullYear', 'year', ({ year }) => year],
  ['getMonth', 'month', ({ month }) => month - 1],
  ['getDayOfYear', 'day_of_year', ({ dayOfYear }) => dayOfYear],
  ['getDayOfMonth', 'day_of_month', ({ day }) => day - 1],
  ['getDate', 'day_of_month_1_based', ({ day }) => day],
  ['getDayOfWeek', 'day_of_week', ({ dayOfWeek }) => dayOfWeek],
  ['getHours', 'hours', ({ hours }) => hours],
  ['getMinutes', 'minutes', ({ minutes }) => minutes],
  ['getSeconds', 'seconds', ({ seconds }) => seconds],
  ['getMilliseconds', 'milliseconds', ({ fraction }) => Number(fraction / 1_000_000n)],
];

const durationUnits: Readonly<Record<string, bigint>> = {
  hours: 3600n * SECOND,
  minutes: 60n * SECOND,
  seconds: SECOND,
  milliseconds: 1_000_000n,
};

export const timeFunctions: readonly Overload[] = fields.flatMap(([name, id, of]) => {
  const suffix = id === 'seconds' ? '_tz' : '_with_tz';
  const ofTimestamp = ({ nanos }: Timestamp, zone = ''): CelValue => {
    const offset = offsetOf(zone, nanos);
    return offset instanceof CelError ? offset : BigInt(of(toTimeParts(nanos, offset)));
  };
  const overloads = [
    overload(`timestamp_to_${id}`, `(timestamp).${name}(): int`, ofTimestamp),
    overload(`timestamp_to_${id}${suffix}`, `(timestamp).${name}(string): int`, ofTimestamp),
  ];
  const unit = durationUnits[id];
  if (!unit) return overloads;
  const ofDuration = ({ nanos }: Duration): CelValue => nanos / unit;
  return [...overloads, overload(`duration_to_${id}`, `(duration).${name}(): int`, ofDuration)];
});
