/** The scheduler's attempts to place Pods. */
import type { TraceEvent } from '#engine';
import { ofKind, type Run } from './run.ts';

export interface Cycle {
  readonly pod: string;
  readonly started: TraceEvent<'cycle.started'>;
  /** The Pod's events up to its next attempt, including those of the binding. */
  readonly events: readonly TraceEvent[];
}

/** In the order in which they started. An attempt that the end of the run cut short is left out. */
export function cyclesOf(run: Run): Cycle[] {
  const cycles: Cycle[] = [];
  const current = new Map<unknown, TraceEvent[]>();
  for (const event of run.events) {
    if (event.kind === 'cycle.started') {
      const events: TraceEvent[] = [];
      cycles.push({ pod: event.data.pod, started: event, events });
      current.set(event.data.pod, events);
    } else if ('pod' in event.data) current.get(event.data.pod)?.push(event);
  }
  return cycles.filter(({ events }) => ofKind(events, 'pod.assumed', 'cycle.failed').length > 0);
}
