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
 * Selects the first event of this `kind` whose data has the values in `where`, optionally within one step.
 */
export interface EventPattern {
  readonly kind: string;
  readonly where?: Readonly<Record<string, unknown>> | undefined;
  readonly step?: number | undefined;
}

/**
 * Returns the trace position that a step's page starts at: its `moment` event, or else where the Pod is
 * running.
 */
export const positionOfStep = (trace: readonly TraceEvent[], { number, moment }: BookStep): number =>
  moment ? findEventPosition(trace, { step: number, ...moment }) : countEventsUntilRunning(trace);

/** Returns the 1-based position of the first event that matches the pattern. Throws if there's none. */
export function findEventPosition(
  trace: readonly TraceEvent[],
  { kind, where = {}, step }: EventPattern,
): number {
  const at = trace.findIndex((event) => {
    const data: Record<string, unknown> = { ...event.data };
    if (event.kind !== kind || (step !== undefined && event.step !== step)) return false;
    return Object.entries(where).every(([key, value]) => data[key] === value);
  });
  if (at < 0)
    throw new Error(
      `the headline run has no ${kind} ${step === undefined ? '' : `in step ${step} `}with ${JSON.stringify(where)}`,
    );
  return at + 1;
}
