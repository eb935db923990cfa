/**
 * Reads the comparison of two schedulers from a run, and checks a busy day against the goals of steps 13 and
 * 14.
 */
import type { Comparison, DayFigures } from '#engine';
import { ofKind, type Run } from './run.ts';

/** Returns the comparison with the days completed so far, or undefined if the run has none. */
export function readComparison({ events }: Pick<Run, 'events'>): Comparison | undefined {
  const [started] = events;
  if (started?.kind !== 'comparison.started') return undefined;
  const days = ofKind(events, 'comparison.day').map(({ data: { attempts: _, ...day } }) => day);
  return days[0] && { ...started.data, days, ...ofKind(events, 'comparison.ended')[0]?.data };
}

/** Whether a day meets step 13's goal: every Pod has a node, and every app would survive losing a zone. */
export const isSafeDay = ({ pending, waiting, appsAtRisk }: DayFigures): boolean =>
  pending + waiting + appsAtRisk === 0;

/** Whether a day meets step 14's goal: it passes `isSafeDay`, and leaves at least two nodes empty. */
export const isLeanDay = (figures: DayFigures): boolean => isSafeDay(figures) && figures.emptyNodes >= 2;
