/** Formats dates and parses durations for simulated programs. Containers always use UTC. */
import type { LinuxProcess } from '../../linux/process.ts';
import { civilDate } from '../../sim/civil-date.ts';
import { months, weekdayOf } from '../../sim/months.ts';
import { EPOCH_SECONDS, type Micros } from '../../sim/time.ts';

/**
 * Formats a virtual time with a strftime format, such as `%Y-%m-%d`. Unknown specifiers are left as they are.
 */
export function formatDate(now: Micros, format: string): string {
  const total = EPOCH_SECONDS + Math.floor(now / 1_000_000);
  const sinceEpoch = Math.floor(total / 86_400);
  const { year, month, day } = civilDate(sinceEpoch);
  const weekday = weekdayOf(total);
  const inDay = total % 86_400;
  const [hours, minutes, seconds] = [Math.floor(inDay / 3_600), Math.floor((inDay % 3_600) / 60), inDay % 60];
  const two = (value: number, fill = '0'): string => String(value).padStart(2, fill);
  const parts: Readonly<Record<string, () => string>> = {
    Y: () => String(year),
    y: () => two(year % 100),
    m: () => two(month),
    d: () => two(day),
    e: () => two(day, ' '),
    H: () => two(hours),
    I: () => two(hours % 12 || 12),
    M: () => two(minutes),
    S: () => two(seconds),
    N: () => `${String(now % 1_000_000).padStart(6, '0')}000`,
    p: () => (hours < 12 ? 'AM' : 'PM'),
    s: () => String(total),
    a: () => weekday.slice(0, 3),
    A: () => weekday,
    b: () => (months[month - 1] ?? '').slice(0, 3),
    h: () => (months[month - 1] ?? '').slice(0, 3),
    B: () => months[month - 1] ?? '',
    Z: () => 'UTC',
    z: () => '+0000',
    F: () => formatDate(now, '%Y-%m-%d'),
    T: () => formatDate(now, '%H:%M:%S'),
    R: () => formatDate(now, '%H:%M'),
    D: () => formatDate(now, '%m/%d/%y'),
    c: () => formatDate(now, '%a %b %e %H:%M:%S %Y'),
    n: () => '\n',
    t: () => '\t',
    '%': () => '%',
  };
  return format.replaceAll(/%(.)/g, (whole, letter: string) => parts[letter]?.() ?? whole);
}

/**
 * Warns that time zones aren't simulated, if the container sets one. Call it before printing a local time.
 */
export function noteTimeZone(process: LinuxProcess): void {
  const zone = process.environment.get('TZ');
  const isSet =
    zone === undefined ? process.files.exists('/etc/localtime') : !/^(?:(?:Etc\/)?UTC0?)?$/.test(zone);
  if (isSet)
    process.notSimulated(
      'time zones in a container',
      'Its times are in UTC, whatever TZ or /etc/localtime says.',
    );
}

const unitSeconds: Readonly<Record<string, number>> = { '': 1, s: 1, m: 60, h: 3_600, d: 86_400 };

/** Parses a duration such as `30`, `1.5` or `2m`. Returns undefined if the text isn't a duration. */
export function parseSeconds(text: string): number | undefined {
  const [whole, count, unit = ''] = /^(\d+\.?\d*|\.\d+)([smhd]?)$/.exec(text) ?? [];
  return whole === undefined ? undefined : Number(count) * (unitSeconds[unit] ?? 1);
}
