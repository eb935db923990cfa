import { EPOCH_SECONDS, type Micros, rfc3339 } from '../sim/time.ts';

/** The weekdays, starting with Thursday, which was the weekday of January 1, 1970. */
const WEEKDAYS = 'Thursday Friday Saturday Sunday Monday Tuesday Wednesday'.split(' ');
const MONTHS = 'January February March April May June July August September October November December'.split(
  ' ',
);

/** Formats a virtual time as "Monday, November 23, 2026, at 21:24 UTC". */
export function formatLongDate(at: Micros): string {
  const [year, month, day, hour, minute] = rfc3339(at).split(/\D/);
  const weekday = WEEKDAYS[Math.floor((EPOCH_SECONDS + at / 1_000_000) / 86_400) % 7];
  return `${weekday}, ${MONTHS[Number(month) - 1]} ${Number(day)}, ${year}, at ${hour}:${minute} UTC`;
}
