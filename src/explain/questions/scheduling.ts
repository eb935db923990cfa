/** The scheduler's attempts to place Pods, and what it decided in each. */
import type { TraceEvent } from '#engine';
import { ofKind, type Run } from './run.ts';

export interface SchedulingCycle {
  readonly pod: string;
  readonly started: TraceEvent<'cycle.started'>;
  /** The Pod's events up to its next attempt, including those of the binding. */
  readonly events: readonly TraceEvent[];
  readonly filtered: TraceEvent<'nodes.filtered'> | undefined;
  /** The scoring event. Undefined unless more than one node passed the filters. */
  readonly scored: TraceEvent<'nodes.scored'> | undefined;
  readonly selected: TraceEvent<'node.selected'> | undefined;
  /** The failure event. It can be set along with `selected`, if the attempt failed later. */
  readonly failed: TraceEvent<'cycle.failed'> | undefined;
}

/** Returns a run's scheduling attempts in starting order, except any that the end of the run cut short. */
export function readCycles(run: Pick<Run, 'events'>): SchedulingCycle[] {
  const cycles: Pick<SchedulingCycle, 'pod' | 'started' | 'events'>[] = [];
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
export function decisionsOf(run: Pick<Run, 'events'>): Map<string, SchedulingCycle> {
  const decisions = new Map<string, SchedulingCycle>();
  for (const cycle of readCycles(run))
    if (cycle.selected || !decisions.get(cycle.pod)?.failed) decisions.set(cycle.pod, cycle);
  return decisions;
}

/**
 * The attempt that explains where a Pod is, or why it's Pending. That's its last attempt, not counting a retry that
 * only found the nodes in a worse state, as when later Pods have filled them.
 */
export function decidingCycleOf(
  run: Pick<Run, 'events'>,
  pod: string | undefined,
): SchedulingCycle | undefined {
  let deciding: SchedulingCycle | undefined;
  for (const cycle of readCycles(run))
    if (cycle.pod === pod && !(deciding?.failed && isWorse(cycle, deciding))) deciding = cycle;
  return deciding;
}

/** Whether a retry found no node, some node got past fewer filters than before, and none got past more. */
function isWorse(retry: SchedulingCycle, before: SchedulingCycle): boolean {
  if (retry.filtered?.data.feasible.length !== 0) return false;
  const passedBefore = filtersPassed(before);
  const changes = [...filtersPassed(retry)].map(([node, passed]) => passed - (passedBefore.get(node) ?? -1));
  return changes.some((change) => change < 0) && changes.every((change) => change <= 0);
}

/** How many of the Filter plugins each node got past. An extender only sees nodes that got past all of them. */
export function filtersPassed({ filtered }: SchedulingCycle): Map<string, number> {
  const { plugins = [], feasible = [], refused = [] } = filtered?.data ?? {};
  const passed = new Map(feasible.map((node) => [node, plugins.length]));
  for (const { node, plugin } of refused)
    passed.set(node, plugins.includes(plugin) ? plugins.indexOf(plugin) : plugins.length);
  return passed;
}
