/** The English names of months and weekdays. */

export const months: readonly string[] =
  'January February March April May June July August September October November December'.split(' ');

/** The weekdays, starting with Thursday, which was the weekday of January 1, 1970. */
const weekdays = 'Thursday Friday Saturday Sunday Monday Tuesday Wednesday'.split(' ');

/** The short name of a month, such as `Nov` for `11`. */
export const monthName = (digits = ''): string => months[Number(digits) - 1]?.slice(0, 3) ?? '';

/** The weekday of a Unix time in UTC, such as `Monday`. */
export const weekdayOf = (unixSeconds: number): string =>
  weekdays.at(Math.floor(unixSeconds / 86_400) % 7) ?? '';
