/** A sidecar is an init container that keeps running. Source: pkg/kubelet/kuberuntime/kuberuntime_termination_order.go. */

import type { ReadonlyContainer, ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';

/** Whether an init container is a sidecar. Only call this for init containers. */
export const isSidecar = ({ restartPolicy }: ReadonlyContainer): boolean => restartPolicy === 'Always';

/** The containers that keep running: first the sidecars, then the regular containers. */
export const longRunningContainers = ({ spec }: ReadonlyPod): ReadonlyContainer[] => [
  ...(spec.initContainers ?? []).filter(isSidecar),
  ...spec.containers,
];

/**
 * The names of the containers that must exit before the kubelet stops the container `name`.
 * Regular containers stop first. Then the sidecars stop, from the last in `initContainers` to the first.
 */
export function stoppedBefore(pod: ReadonlyPod, name: string): string[] {
  const names = longRunningContainers(pod).map((container) => container.name);
  const index = names.indexOf(name);
  return index >= 0 && index < names.length - pod.spec.containers.length ? names.slice(index + 1) : [];
}
