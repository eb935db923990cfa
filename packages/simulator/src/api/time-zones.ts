/**
 * Time zones by name, such as `Europe/Berlin`. The engine has its own table, because browsers' tables differ.
 * It has no rules from before the simulation's start date. Times are in seconds since 1970.
 */
import { civilDate, daysSince1970 } from '../sim/civil-date.ts';
import { timeZoneTable } from './generated/time-zone-table.ts';

/** A range of time in which a zone's UTC offset doesn't change. */
export interface Period {
  /** Seconds ahead of UTC. */
  readonly offset: number;
  /** The first second after the period. */
  readonly until: number;
}

export type TimeZone = (at: number) => Period;

const DAY = 86_400;

export const utc: TimeZone = () => ({ offset: 0, until: Number.POSITIVE_INFINITY });

const rulesByName: ReadonlyMap<string, string> = new Map(
  timeZoneTable.split('\n').flatMap((line) => {
    const [names = '', rules = ''] = line.split(': ');
    return names.split(' ').map((name) => [name, rules] as const);
  }),
);

/** Looks up a time zone by name. Returns undefined if there's no such zone. */
export function timeZoneNamed(name: string): TimeZone | undefined {
  const [yearly, ...listed] = rulesByName.get(name)?.split(' ') ?? [];
  if (yearly === undefined) return undefined;
  const periods = listed.map((text): Period => {
    const [offset, until] = text.split('<');
    return { offset: Number(offset), until: Number(until) };
  });
  const afterward = fromTzString(yearly);
  return (at) => periods.find(({ until }) => at < until) ?? afterward(at);
}

/**
 * Parses a POSIX TZ string such as `CET-1CEST,M3.5.0,M10.5.0/3`: standard and daylight time with their
 * offsets, and when daylight time starts and ends.
 */
function fromTzString(text: string): TimeZone {
  const [names = '', start, end] = text.split(',');
  const [, first = '', second] = names.split(/<[^>]+>|[A-Za-z]+/);
  // Negate the offset, because POSIX counts the hours west of Greenwich.
  const standard = 0 - secondsIn(first);
  if (!start || !end) return () => ({ offset: standard, until: Number.POSITIVE_INFINITY });
  const daylight = second ? 0 - secondsIn(second) : standard + 3_600;
  return (at) => {
    const { year } = civilDate(Math.floor(at / DAY));
    return [year, year + 1]
      .flatMap((each) => [
        { offset: standard, until: localTimeOf(start, each) - standard },
        { offset: daylight, until: localTimeOf(end, each) - daylight },
      ])
      .filter(({ until }) => at < until)
      .reduce((one, other) => (one.until < other.until ? one : other));
  };
}

/** The local time of a clock change in a year. `M3.5.0/1` means the last Sunday of March, at 1:00. */
function localTimeOf(change: string, year: number): number {
  const [date = '', time = '2'] = change.slice(1).split('/');
  const [month = 1, week = 1, weekday = 0] = date.split('.').map(Number);
  const first = daysSince1970({ year, month, day: 1 });
  const day = first + ((weekday - weekdayOf(first) + 7) % 7) + (week - 1) * 7;
  return (civilDate(day).month === month ? day : day - 7) * DAY + secondsIn(time);
}

/** Returns the weekday (0 is Sunday) for a number of days since January 1, 1970. */
export const weekdayOf = (day: number): number => (day + 4) % 7;

/** Converts hours such as `2` or `-5:30` to seconds. */
function secondsIn(time: string): number {
  const [hours = 0, minutes = 0] = time.replace('-', '').split(':').map(Number);
  return (time.startsWith('-') ? -60 : 60) * (hours * 60 + minutes);
}
