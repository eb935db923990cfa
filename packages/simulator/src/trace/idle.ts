/**
 * Finds a trace's idle work: periodic activity, such as a kubelet renewing its Lease or checking its
 * containers.
 */
import type { TraceEvent } from './events.ts';

export interface IdleWork {
  /** The length of each run of consecutive idle events, keyed by the id of the run's first event. */
  readonly stretches: ReadonlyMap<number, number>;
  /** The ids of all but the first event in each run. They're hidden when a run is shown as one event. */
  readonly folded: ReadonlySet<number>;
}

/** Finds the runs of consecutive events that were caused by periodic work. */
export function findIdleWork(events: readonly TraceEvent[]): IdleWork {
  const idle = new Set<number>();
  const stretches = new Map<number, number>();
  const folded = new Set<number>();
  let first: number | undefined;
  for (const event of events) {
    if (event.cause === undefined ? beginsIdleWork(event) : idle.has(event.cause)) {
      idle.add(event.id);
      if (first === undefined) first = event.id;
      else folded.add(event.id);
      stretches.set(first, (stretches.get(first) ?? 0) + 1);
    } else first = undefined;
  }
  return { stretches, folded };
}

/** Whether an event starts periodic work: renewing a Lease or a watch, or a check that finds nothing. */
export const beginsIdleWork = (event: TraceEvent): boolean =>
  (event.kind === 'pleg.checked' && event.data.changed === 0) ||
  (event.kind === 'watch.closed' && event.data.watcher.startsWith('system:')) ||
  (event.kind === 'request.sent' &&
    event.data.method === 'GET' &&
    event.actor.startsWith('kube') &&
    event.actor !== 'kubectl') ||
  (event.kind === 'request.sent' && event.data.path.includes('/namespaces/kube-node-lease/leases'));
