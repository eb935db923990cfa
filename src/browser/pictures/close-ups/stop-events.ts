/** Helpers for a step's `stop-events.ts`, which maps its animation's stops (keyframes) to trace events. */
import type { TraceEvent } from '#engine';
import { type GateName, gatesOf } from '../../../explain/questions/requests.ts';
import type { Run } from '../../../explain/questions/run.ts';

/** The last event that has happened at a stop. An event's ID is its position in the trace, from 1. */
export interface StopEvent {
  readonly id: number;
}

/** The event of each stop, by the stop's name. A stop without an event stays at the previous stop's. */
export type StopEvents = Readonly<Record<string, StopEvent | undefined>>;

export const justBefore = (event: StopEvent | undefined): StopEvent | undefined =>
  event && { id: event.id - 1 };

/** Returns the last event up to a time on the cluster's clock, in whole milliseconds. */
export const lastEventBy = ({ events }: Run, millis: number): TraceEvent | undefined =>
  events.findLast(({ at }) => Math.round(at / 1000) <= millis);

/** Returns the event in which a request passed one of the API server's checks, or was rejected by it. */
export const endOfGate = (request: readonly TraceEvent[], gate: GateName): TraceEvent | undefined =>
  gatesOf(request).find(({ name }) => name === gate)?.end;
