/** The run that the book tells of: what map and timeline show before a reader has run anything. */
import { join } from 'node:path';
import type { TraceEvent } from '#engine';
import type { BookStep } from './steps.ts';

export const headline = join(process.cwd(), 'content/cells/prologue/headline.ts');

/** How many events there are until the Pod runs. After that, the program only asks for the list of Pods. */
export const runningAt = (trace: readonly TraceEvent[]): number =>
  trace.findLastIndex(({ kind }) => kind === 'command.started');

/** An event of the headline run as a text names it: the first of its kind whose data has these values. */
export interface EventPattern {
  readonly kind: string;
  readonly where?: Readonly<Record<string, unknown>> | undefined;
  readonly step?: number | undefined;
}

/** Where a step's page opens the run: at the step's moment, or at the end if it has none. */
export const positionOfStep = (trace: readonly TraceEvent[], { number, moment }: BookStep): number =>
  moment ? positionOf(trace, { step: number, ...moment }) : runningAt(trace);

/** Where that event is in the trace, counted from 1. Throws an Error where the run has no such event. */
export function positionOf(trace: readonly TraceEvent[], { kind, where = {}, step }: EventPattern): number {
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
