/** The scheduler's attempts to place Pods, and what it decided in each. */
import type { TraceEvent } from '#engine';
import { ofKind, type Run } from './run.ts';

export interface Cycle {
  readonly pod: string;
  readonly started: TraceEvent<'cycle.started'>;
  /** The Pod's events up to its next attempt, including those of the binding. */
  readonly events: readonly TraceEvent[];
  readonly filtered: TraceEvent<'nodes.filtered'> | undefined;
  /** Nodes are only scored if more than one is left. */
  readonly scored: TraceEvent<'nodes.scored'> | undefined;
  readonly selected: TraceEvent<'node.selected'> | undefined;
  /** An attempt can also fail after a node was selected. */
  readonly failed: TraceEvent<'cycle.failed'> | undefined;
}

/** In the order in which they started. An attempt that the end of the run cut short is left out. */
export function cyclesOf(run: Pick<Run, 'events'>): Cycle[] {
  const cycles: Pick<Cycle, 'pod' | 'started' | 'events'>[] = [];
  const current = new Map<unknown, TraceEvent[]>();
  for (const event of run.events) {
    if (event.kind === 'cycle.started') {
      const events: TraceEvent[] = [];
      cycles.push({ pod: event.data.pod, started: event, events });
      current.set(event.data.pod, events);
    } else if ('pod' in event.data) current.get(event.data.pod)?.push(event);
  }
  return cycles
    .filter(({ events }) => ofKind(events, 'pod.assumed', 'cycle.failed').length > 0)
    .map((cycle) => ({
      ...cycle,
      filtered: ofKind(cycle.events, 'nodes.filtered')[0],
      scored: ofKind(cycle.events, 'nodes.scored')[0],
      selected: ofKind(cycle.events, 'node.selected')[0],
      failed: ofKind(cycle.events, 'cycle.failed')[0],
    }));
}

/** The attempt that decided each Pod's fate: the last one that selected a node, or else the first failure after it. */
export function decisionsOf(run: Pick<Run, 'events'>): Map<string, Cycle> {
  const decisions = new Map<string, Cycle>();
  for (const cycle of cyclesOf(run))
    if (cycle.selected || !decisions.get(cycle.pod)?.failed) decisions.set(cycle.pod, cycle);
  return decisions;
}
