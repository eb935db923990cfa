/** Helpers for CPU requests and capacity. Like the scheduler, they count in millicores. */

import { quantityMillis } from '@one-pod/simulator/api/quantities.ts';
import { podRequests } from '@one-pod/simulator/plugin-api/scheduling/pod-requests.ts';
import type { Node, Pod } from '#engine';
import { ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { objectsOf } from '../../../../../explain/questions/versions.ts';

export const cpuRequestOf = (pod: Pod | undefined): number => (pod && podRequests(pod).get('cpu')) ?? 0;

export const allocatableCpuOf = (node: Node | undefined): number =>
  quantityMillis(node?.status.allocatable?.['cpu'] ?? 0);

export const formatCpus = (millis: number): string =>
  `${millis / 1000}\u00a0${millis > 1000 ? 'CPUs' : 'CPU'}`;

/** Returns the Pods that were stored before an event, keyed by `namespace/name`. */
export const podsBefore = (run: Run, event: number): Map<string, Pod> =>
  new Map(
    objectsOf<Pod>(run, 'Pod', event).map((pod) => [`${pod.metadata.namespace}/${pod.metadata.name}`, pod]),
  );

/**
 * Sums the CPU requests on each node before an event. Includes assumed Pods, for which the scheduler has
 * picked a node that isn't stored yet.
 */
export function sumCpuRequestsBefore(run: Run, event: number): Map<string | undefined, number> {
  const assumed = new Map<string, string | undefined>();
  for (const { id, data } of ofKind(run.events, 'pod.assumed', 'queue.moved', 'cycle.failed'))
    if (id < event) assumed.set(data.pod, 'node' in data ? data.node : undefined);
  const requested = new Map<string | undefined, number>();
  for (const [key, pod] of podsBefore(run, event)) {
    if (pod.status.phase === 'Succeeded' || pod.status.phase === 'Failed') continue;
    const node = pod.spec.nodeName ?? assumed.get(key);
    requested.set(node, (requested.get(node) ?? 0) + cpuRequestOf(pod));
  }
  return requested;
}
