/** Five minutes to read a step, and two to try its program. Exercises aren't included. */
const MINUTES_PER_STEP = 7;

/** Formats the time that some steps take, to the nearest half hour, as in "1½ hours". */
export function formatReadingTime(steps: readonly unknown[]): string {
  const halfHours = Math.round((steps.length * MINUTES_PER_STEP) / 30);
  return `${Math.floor(halfHours / 2) || ''}${halfHours % 2 ? '½' : ''} ${halfHours > 2 ? 'hours' : 'hour'}`;
}

/** Each of the five chapters takes five minutes for its text and code, three for its warm-up, and two for its guess. */
export const CHAPTERS_MINUTES = 5 * (5 + 3 + 2);
