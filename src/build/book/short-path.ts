/** Defines the "short path", a reading order with only the steps that an app developer needs most. */
import { cellsIn } from './mdx-cells.ts';
import { type BookStep, bookSteps } from './steps.ts';

const names = ['pleg', 'first-request', 'deleting', 'coming-back', 'rollout', 'node-dies'];

/** Five minutes to read a step, and two to try its program. */
const MINUTES_PER_STEP = 7;

export const shortPath = (): BookStep[] => bookSteps().filter(({ name }) => names.includes(name));

/** Returns a step's URL with `?short-path`, which makes its Back and Next links follow the short path. */
export const shortPathUrl = ({ path }: BookStep): string => `${path}?short-path`;

/**
 * Estimates the time for these steps, to the nearest five minutes. Counts only each step's first exercise.
 */
export function estimateMinutes(steps: readonly Pick<BookStep, 'text'>[]): {
  reading: number;
  exercises: number;
} {
  const exercises = steps.map(({ text }) => cellsIn(text).find(({ exercise }) => exercise)?.minutes ?? 0);
  const rounded = (minutes: number): number => 5 * Math.round(minutes / 5);
  return {
    reading: rounded(MINUTES_PER_STEP * steps.length),
    exercises: rounded(exercises.reduce((sum, minutes) => sum + minutes, 0)),
  };
}
