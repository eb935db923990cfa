/**
 * Calculates when a CronJob is due. Times are Unix timestamps in seconds.
 * Source: pkg/controller/cronjob/utils.go, 1.36.4.
 */
import { type CronSchedule, nextTime } from '../../api/cron-schedule.ts';
import { utc } from '../../api/time-zones.ts';
import { EPOCH_SECONDS, rfc3339, seconds } from '../../sim/time.ts';

/** More missed runs than this suggest that a clock is wrong. */
const MISSED_MAX = 100;

export interface DueRun {
  /** The most recent scheduled time, or undefined if no run is due. */
  readonly time?: number;
  readonly tooMany: boolean;
}

/**
 * Finds the most recent scheduled time between `since` and `now`, and whether too many runs were missed.
 * @param since when the CronJob was last scheduled or was created, or the start of its starting deadline
 */
export function findLastDueRun(schedule: CronSchedule, since: number, now: number): DueRun {
  const first = nextTime(schedule, since);
  if (first === undefined || now < first) return { tooMany: false };
  const second = nextTime(schedule, first);
  if (second === undefined || now < second) return { time: first, tooMany: false };
  const period = second - first;
  const missed = Math.floor((now - first) / period) + 1;
  let time: number | undefined;
  let next = nextTime(schedule, first + (missed - 2) * period);
  for (; next !== undefined && next <= now; next = nextTime(schedule, next)) time = next;
  return { ...(time !== undefined && { time }), tooMany: missed > MISSED_MAX };
}

/** Formats a time as RFC 3339 in the schedule's time zone: `2026-11-24T06:25:00+09:00`. */
export function formatZonedTime({ zone = utc }: CronSchedule, time: number): string {
  const { offset } = zone(time);
  const local = rfc3339(seconds(time + offset - EPOCH_SECONDS));
  if (offset === 0) return local;
  const minutes = Math.abs(offset) / 60;
  const digits = [Math.floor(minutes / 60), minutes % 60].map((part) => String(part).padStart(2, '0'));
  return local.replace('Z', `${offset < 0 ? '-' : '+'}${digits.join(':')}`);
}
