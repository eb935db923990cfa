/** The expected times are those of github.com/robfig/cron/v3, which Kubernetes uses. */
import { expect, test } from 'vitest';
import { nextTime, parseCronSchedule } from '../../src/api/cron-schedule.ts';

test.each([
  ['TZ=America/New_York 0 9 * * *', '2027-03-13T15:00Z', '2027-03-14T13:00Z'],
  // The clocks skip 2:30 in spring, and repeat it in fall.
  ['TZ=Europe/Berlin 30 2 * * *', '2027-03-27T02:00Z', '2027-03-29T00:30Z'],
  ['TZ=Europe/Berlin 30 2 * * *', '2027-10-31T00:30Z', '2027-10-31T01:30Z'],
  ['TZ=Australia/Sydney @monthly', '2027-04-01T00:00Z', '2027-04-30T14:00Z'],
  ['TZ=Europe/Dublin 0 12 1 7 *', '2027-01-01T00:00Z', '2027-07-01T11:00Z'],
  // Morocco's clocks change for Ramadan, which no yearly rule describes.
  ['TZ=Africa/Casablanca 0 12 * * *', '2027-02-20T00:00Z', '2027-02-20T12:00Z'],
])('the next run of "%s" after %s is at %s', (schedule, after, due) => {
  expect(nextTime(parseCronSchedule(schedule), Date.parse(after) / 1_000)).toBe(Date.parse(due) / 1_000);
});
