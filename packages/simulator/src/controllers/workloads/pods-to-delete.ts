/**
 * Chooses which Pods to delete when scaling down. Unscheduled, unready and young Pods go first.
 * Source: pkg/controller/controller_utils.go, `ActivePodsWithRanks`, 1.36.4.
 */
import type { Pod } from '../../api/generated/core-v1.ts';
import { isActive, isReady, readySince, timeOf } from '../../api/pod-state.ts';
import type { Micros } from '../../sim/time.ts';

const DELETION_COST = 'controller.kubernetes.io/pod-deletion-cost';

type Pods = readonly Pod[];

/**
 * Returns the `count` Pods that should be deleted first.
 * @param related the Pods of all ReplicaSets with the same owner. Nodes with more of them lose Pods first.
 */
export function podsToDelete(pods: Pods, related: Pods, count: number, now: Micros): Pods {
  if (count >= pods.length) return pods;
  const onNode = new Map<string | undefined, number>();
  for (const pod of related)
    if (isActive(pod)) onNode.set(pod.spec.nodeName, (onNode.get(pod.spec.nodeName) ?? 0) + 1);
  const criteria: ((pod: Pod) => number)[] = [
    ({ spec }) => (spec.nodeName ? 1 : 0),
    ({ status }) => ['Pending', 'Unknown', 'Running'].indexOf(status?.phase ?? 'Pending'),
    (pod) => (isReady(pod) ? 1 : 0),
    ({ metadata }) => Number(metadata.annotations?.[DELETION_COST] ?? 0) || 0,
    ({ spec }) => -(onNode.get(spec.nodeName) ?? 0),
  ];
  const compare = (a: Pod, b: Pod): number => {
    for (const criterion of criteria) {
      const difference = criterion(a) - criterion(b);
      if (difference !== 0) return difference;
    }
    const createdAt = ({ metadata }: Pod): Micros => timeOf(metadata.creationTimestamp);
    return (
      compareAges(a, b, readySince, now) ||
      maxRestartCount(b) - maxRestartCount(a) ||
      compareAges(a, b, createdAt, now)
    );
  };
  return [...pods].sort(compare).slice(0, count);
}

/** Sorts the younger Pod first. If both ages round down to the same power of two, the uid decides. */
function compareAges(a: Pod, b: Pod, startOf: (pod: Pod) => Micros | undefined, now: Micros): number {
  const [since, other] = [startOf(a), startOf(b)];
  if (since === undefined || other === undefined || since === other) return 0;
  const difference = log2Nanos(now - since) - log2Nanos(now - other);
  if (difference !== 0) return difference;
  return (a.metadata.uid ?? '') < (b.metadata.uid ?? '') ? -1 : 1;
}

/** Converts microseconds to nanoseconds, and returns the base-2 logarithm, rounded down. Returns -1 for 0. */
function log2Nanos(span: number): number {
  let halvings = -1;
  for (let nanos = span * 1_000; nanos >= 1; nanos /= 2) halvings++;
  return halvings;
}

const maxRestartCount = ({ status }: Pod): number =>
  Math.max(0, ...(status?.containerStatuses ?? []).map(({ restartCount }) => restartCount));
