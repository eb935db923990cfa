/**
 * The orders in which kubectl prefers a workload's Pods. Pods that tie keep the order of the list, by name.
 * Source: k8s.io/kubectl/pkg/util/podutils/podutils.go.
 */

import type { Pod } from '../../api/generated/core-v1.ts';
import { isReady, readySince, timeOf } from '../../api/pod-state.ts';

/** Returns a Pod's sort keys, most important first. Lower keys are better. */
export type PodOrder = (pod: Pod) => readonly number[];

/** The order for `exec`, `attach` and `port-forward`, which want a stable Pod. Source: `ActivePods`, reversed. */
export const attachOrder: PodOrder = (pod) => {
  const { deletionTimestamp, creationTimestamp } = pod.metadata;
  const phase = pod.status?.phase;
  return [
    pod.spec.nodeName ? 0 : 1,
    phase === 'Running' ? 0 : phase === 'Unknown' ? 1 : 2,
    isReady(pod) ? 0 : 1,
    deletionTimestamp ? 1 : 0,
    -timeOf(deletionTimestamp),
    readySince(pod) ?? 0,
    ...maxRestarts(pod),
    timeOf(creationTimestamp),
  ];
};

/**
 * The order for `logs`, which wants the Pod with the longest history, even if that Pod is terminating or has
 * ended. Source: `ByLogging`.
 */
export const loggingOrder: PodOrder = (pod) => {
  const phase = pod.status?.phase;
  return [
    pod.spec.nodeName ? 0 : 1,
    phase === 'Pending' ? 2 : phase === 'Unknown' ? 1 : 0,
    isReady(pod) ? 0 : 1,
    readySince(pod) ?? 0,
    ...maxRestarts(pod).map((count) => -count),
    timeOf(pod.metadata.creationTimestamp),
  ];
};

export const sortPods = (pods: readonly Pod[], order: PodOrder): Pod[] =>
  pods
    .map((pod) => ({ pod, keys: order(pod) }))
    .sort((a, b) => a.keys.map((key, index) => key - (b.keys[index] ?? 0)).find(Boolean) ?? 0)
    .map(({ pod }) => pod);

/** The highest restart count among the Pod's regular containers, and the highest among its sidecars. */
function maxRestarts({ spec, status }: Pod): number[] {
  const sidecars = status?.initContainerStatuses?.filter(({ name }) =>
    spec.initContainers?.some((container) => container.name === name && container.restartPolicy === 'Always'),
  );
  return [status?.containerStatuses, sidecars].map((statuses = []) =>
    Math.max(0, ...statuses.map(({ restartCount = 0 }) => restartCount)),
  );
}
