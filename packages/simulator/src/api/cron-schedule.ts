/**
 * Parses a CronJob's schedule: `minute hour day month weekday`, or a name such as `@daily`. The error messages match
 * the library that Kubernetes uses. Source: github.com/robfig/cron/v3 `ParseStandard`.
 */

import { civilDate } from '../sim/civil-date.ts';
import { goDuration } from './encoding/go-duration.ts';
import { type TimeZone, timeZoneNamed, utc, weekdayOf } from './time-zones.ts';

/** The values that each field allows. */
export interface CronSchedule {
  readonly minutes: ReadonlySet<number>;
  readonly hours: ReadonlySet<number>;
  readonly days: ReadonlySet<number>;
  readonly months: ReadonlySet<number>;
  readonly weekdays: ReadonlySet<number>;
  /** Whether the day or the weekday is `*`. If so, a date must match both fields, and otherwise just one. */
  readonly anyDay: boolean;
  /** The interval of a schedule such as `@every 1h`. If it's set, the other fields are ignored. */
  readonly everySeconds?: number;
  /** The schedule's time zone. The default is UTC. */
  readonly zone?: TimeZone;
}

const SEARCH_DAYS_MAX = 5 * 366;

const monthNames = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];
const weekdayNames = ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat'];

interface Bounds {
  readonly least: number;
  readonly most: number;
  /** Names of the values, from `least` on. */
  readonly names?: readonly string[];
}

const bounds: readonly Bounds[] = [
  { least: 0, most: 59 },
  { least: 0, most: 23 },
  { least: 1, most: 31 },
  { least: 1, most: 12, names: monthNames },
  { least: 0, most: 6, names: weekdayNames },
];

const descriptors: Readonly<Record<string, string>> = {
  '@yearly': '0 0 1 1 *',
  '@annually': '0 0 1 1 *',
  '@monthly': '0 0 1 * *',
  '@weekly': '0 0 * * 0',
  '@daily': '0 0 * * *',
  '@midnight': '0 0 * * *',
  '@hourly': '0 * * * *',
};

/** Parses a schedule, which may start with a zone like `TZ=Asia/Tokyo`. Throws an Error if it's invalid. */
export function parseCronSchedule(text: string): CronSchedule {
  if (text === '') throw new Error('empty spec string');
  const [prefix = '', name = ''] = /^(?:CRON_)?TZ=(\S*)\s*/.exec(text) ?? [];
  const zone = name === '' || name === 'Local' ? utc : timeZoneNamed(name);
  if (!zone) throw new Error(`provided bad location ${name}: unknown time zone ${name}`);
  return { ...parseTimes(text.slice(prefix.length)), zone };
}

function parseTimes(schedule: string): CronSchedule {
  if (!schedule.startsWith('@')) return parseFields(schedule);
  const known = descriptors[schedule];
  if (known) return parseFields(known);
  if (!schedule.startsWith('@every ')) throw new Error(`unrecognized descriptor: ${schedule}`);
  return { ...parseFields('* * * * *'), everySeconds: Math.max(1, Math.floor(secondsOf(schedule))) };
}

function secondsOf(schedule: string): number {
  const nanos = goDuration(schedule.slice('@every '.length));
  if (typeof nanos === 'string') throw new Error(`failed to parse duration ${schedule}: ${nanos}`);
  return Number(nanos) / 1e9;
}

function parseFields(text: string): CronSchedule {
  const fields = text.split(/\s+/).filter(Boolean);
  if (fields.length !== 5)
    throw new Error(`expected exactly 5 fields, found ${fields.length}: [${fields.join(' ')}]`);
  const [minutes, hours, days, months, weekdays] = fields.map((field, index) => {
    const ranges = field.split(',').filter(Boolean);
    return new Set(ranges.flatMap((range) => valuesOf(range, index)));
  }) as [Set<number>, Set<number>, Set<number>, Set<number>, Set<number>];
  const isStar = (field = ''): boolean => field.split(',').some((range) => /^[*?](\/1)?$/.test(range));
  return { minutes, hours, days, months, weekdays, anyDay: isStar(fields[2]) || isStar(fields[4]) };
}

/** Lists the values in a range such as `*`, `5`, `1-5`, `10/15` or `mon-fri/2`. */
function valuesOf(range: string, index: number): number[] {
  const { least, most, names } = bounds[index] as Bounds;
  const [span = '', step, ...more] = range.split('/');
  const [low = '', high, ...others] = span.split('-');
  let [start, end] = [least, most];
  if (low !== '*' && low !== '?') {
    start = numberOf(low, names, least);
    end = high === undefined ? start : numberOf(high, names, least);
    if (others.length > 0) throw new Error(`too many hyphens: ${range}`);
  }
  if (more.length > 0) throw new Error(`too many slashes: ${range}`);
  const by = step === undefined ? 1 : integer(step);
  if (step !== undefined && high === undefined) end = most;
  if (start < least) throw new Error(`beginning of range (${start}) below minimum (${least}): ${range}`);
  if (end > most) throw new Error(`end of range (${end}) above maximum (${most}): ${range}`);
  if (start > end) throw new Error(`beginning of range (${start}) beyond end of range (${end}): ${range}`);
  if (by === 0) throw new Error(`step of range should be a positive number: ${range}`);
  const values: number[] = [];
  for (let value = start; value <= end; value += by) values.push(value);
  return values;
}

function numberOf(text: string, names: readonly string[] = [], least: number): number {
  const named = names.indexOf(text.toLowerCase());
  return named < 0 ? integer(text) : named + least;
}

function integer(text: string): number {
  if (!/^[+-]?\d+$/.test(text))
    throw new Error(
      `failed to parse int from ${text}: strconv.Atoi: parsing ${JSON.stringify(text)}: invalid syntax`,
    );
  const value = Number(text);
  if (value < 0) throw new Error(`negative number (${value}) not allowed: ${text}`);
  return value;
}

/**
 * The schedule's first time after `seconds` (since 1970, UTC), or undefined if there's none within five years. When
 * the clocks change, a skipped time never comes, and a repeated time comes twice.
 */
export function nextTime(schedule: CronSchedule, seconds: number): number | undefined {
  const { everySeconds, zone = utc } = schedule;
  if (everySeconds !== undefined) return Math.floor(seconds) + everySeconds;
  for (let after = Math.floor(seconds); after < seconds + SEARCH_DAYS_MAX * 86_400;) {
    const { offset, until } = zone(after + 1);
    const local = nextLocalTime(schedule, after + offset);
    if (local === undefined) break;
    if (local - offset < until) return local - offset;
    after = until - 1;
  }
  return undefined;
}

function nextLocalTime(schedule: CronSchedule, seconds: number): number | undefined {
  const { minutes, hours, days, months, weekdays, anyDay } = schedule;
  const start = Math.floor(seconds / 60) * 60 + 60;
  for (let day = Math.floor(start / 86_400); day < start / 86_400 + SEARCH_DAYS_MAX; day++) {
    const { month, day: date } = civilDate(day);
    const [onDate, onWeekday] = [days.has(date), weekdays.has(weekdayOf(day))];
    if (!months.has(month) || !(anyDay ? onDate && onWeekday : onDate || onWeekday)) continue;
    for (let minute = 0; minute < 1_440; minute++) {
      const at = day * 86_400 + minute * 60;
      if (at >= start && hours.has(Math.floor(minute / 60)) && minutes.has(minute % 60)) return at;
    }
  }
  return undefined;
}
