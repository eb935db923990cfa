import { months, weekdayOf } from '../sim/months.ts';
import { EPOCH_SECONDS, type Micros, rfc3339 } from '../sim/time.ts';

/** Formats a virtual time as "Monday, November 23, 2026, at 21:24 UTC". */
export function formatLongDate(at: Micros): string {
  const [year, month, day, hour, minute] = rfc3339(at).split(/\D/);
  const weekday = weekdayOf(EPOCH_SECONDS + at / 1_000_000);
  return `${weekday}, ${months[Number(month) - 1]} ${Number(day)}, ${year}, at ${hour}:${minute} UTC`;
}
