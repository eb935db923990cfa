/** The comparison of two schedulers in a run, and how often each met the goals of steps 13 and 14. */
import type { Comparison, DayFigures } from '#engine';
import { ofKind, type Run } from './run.ts';

/** The days so far. Undefined if the run isn't a comparison, or its first day isn't over. */
export function comparisonOf({ events }: Pick<Run, 'events'>): Comparison | undefined {
  const [started] = events;
  if (started?.kind !== 'comparison.started') return undefined;
  const days = ofKind(events, 'comparison.day').map(({ data: { attempts: _, ...day } }) => day);
  return days[0] && { ...started.data, days, ...ofKind(events, 'comparison.ended')[0]?.data };
}

/** Step 13's goal for a day: every Pod has a node, and every app would survive losing a zone. */
export const isSafeDay = ({ pending, waiting, appsAtRisk }: DayFigures): boolean =>
  pending + waiting + appsAtRisk === 0;

/** Step 14's goal for a day: the same, with two nodes left empty. */
export const isLeanDay = (figures: DayFigures): boolean => isSafeDay(figures) && figures.emptyNodes >= 2;
