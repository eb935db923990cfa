/**
 * The path of the headline run's program. The map and the timeline show this run until the reader runs
 * something.
 */
import { join } from 'node:path';
import type { TraceEvent } from '#engine';
import type { BookStep } from '../content/steps.ts';

export const HEADLINE_PROGRAM = join(process.cwd(), 'content/cells/prologue/headline.ts');

/** Returns the number of events until the Pod is running. The rest come from a final `kubectl get pods`. */
export const countEventsUntilRunning = (trace: readonly TraceEvent[]): number =>
  trace.findLastIndex(({ kind }) => kind === 'command.started');

/**
 * Returns the trace position that a step's page starts at: its `moment` event, or else where the Pod is
 * running. Positions start at 1.
 */
export function positionOfStep(trace: readonly TraceEvent[], { number, moment }: BookStep): number {
  if (!moment) return countEventsUntilRunning(trace);
  const { kind, where = {} } = moment;
  const at = trace.findIndex((event) => {
    const data: Record<string, unknown> = { ...event.data };
    if (event.kind !== kind || event.step !== number) return false;
    return Object.entries(where).every(([key, value]) => data[key] === value);
  });
  if (at < 0)
    throw new Error(`the headline run has no ${kind} in step ${number} with ${JSON.stringify(where)}`);
  return at + 1;
}
