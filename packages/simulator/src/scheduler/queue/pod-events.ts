/** Tells the scheduling queue what changed in a Pod. Source: framework/events.go, 1.36.4. */
import { deepEqual } from '../../api/object.ts';
import type { ClusterEvent, EventAction } from '../../plugin-api/scheduling/cluster-events.ts';
import { podRequests } from '../../plugin-api/scheduling/pod-requests.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';

type Change = (before: ReadonlyPod, after: ReadonlyPod) => boolean;

/**
 * A change to one Pod can make that Pod, or another, schedulable. Each function here detects one such change.
 * Comparing the number of tolerations is enough, because an update can only add tolerations.
 */
const changes: readonly (readonly [EventAction, Change])[] = [
  ['UpdatePodLabel', differsIn(({ metadata }) => metadata.labels ?? {})],
  ['UpdatePodScaleDown', asksForLess],
  ['UpdatePodSchedulingGatesEliminated', (before, after) => gates(before) > 0 && gates(after) === 0],
  ['UpdatePodToleration', differsIn(({ spec }) => spec.tolerations?.length ?? 0)],
  ['UpdatePodGeneratedResourceClaim', differsIn(generatedClaims)],
];

/** Works out what changed in a Pod. If nothing in `changes` matches, returns one general `Update` event. */
export function podUpdateEvents(before: ReadonlyPod, after: ReadonlyPod): ClusterEvent[] {
  const resource = after.spec.nodeName ? 'AssignedPod' : 'UnschedulablePod';
  const actions = changes.flatMap(([action, changed]) => (changed(before, after) ? [action] : []));
  return (actions.length > 0 ? actions : (['Update'] as const)).map((action) => ({ resource, action }));
}

const gates = ({ spec }: ReadonlyPod): number => spec.schedulingGates?.length ?? 0;

function differsIn(part: (pod: ReadonlyPod) => unknown): Change {
  return (before, after) => !deepEqual(part(before), part(after));
}

function generatedClaims({ status }: ReadonlyPod): unknown {
  return [status?.resourceClaimStatuses ?? [], status?.extendedResourceClaimStatus ?? null];
}

function asksForLess(before: ReadonlyPod, after: ReadonlyPod): boolean {
  const now = podRequests(after);
  for (const [name, amount] of podRequests(before)) if ((now.get(name) ?? -1) < amount) return true;
  return false;
}
