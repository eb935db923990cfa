/**
 * Init containers run to completion one at a time, before the other containers start. A sidecar (an init
 * container with `restartPolicy: Always`) only has to start, and then the next container follows. These
 * functions are pure.
 * Source: pkg/kubelet/kuberuntime/kuberuntime_container.go (`computeInitContainerActions`), 1.36.4.
 */

import type { ReadonlyContainer, ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import type { RuntimeStatus } from '../status/status.ts';
import { latestStatusOf, needsStart } from './restart-rules.ts';
import { isSidecar } from './sidecars.ts';

export interface Initialization {
  readonly state: 'going' | 'done' | 'failed';
  /** The containers to start: the next init container, and any sidecars that have exited. */
  readonly start: readonly ReadonlyContainer[];
}

/**
 * Works out whether a Pod's init containers are done, and which of them to start now. `hasStarted` says
 * whether a container has passed its startup probe.
 */
export function computeInitContainerActions(
  pod: ReadonlyPod,
  runtime: RuntimeStatus,
  hasStarted: (container: ReadonlyContainer) => boolean,
): Initialization {
  const { initContainers = [], containers } = pod.spec;
  const runs = (container: ReadonlyContainer): boolean =>
    latestStatusOf(runtime, container)?.state === 'CONTAINER_RUNNING';
  const lastCreated = initContainers.findLastIndex((container) => latestStatusOf(runtime, container));
  const index = containers.some(runs) ? initContainers.length : Math.max(0, lastCreated);
  const start = initContainers
    .slice(0, index)
    .filter((container) => isSidecar(container) && !runs(container));
  const [current, next] = initContainers.slice(index);
  if (!current) return { state: 'done', start };
  const isCurrentDone = isSidecar(current)
    ? runs(current) && hasStarted(current)
    : latestStatusOf(runtime, current)?.exitCode === 0;
  if (isCurrentDone) return next ? { state: 'going', start: [...start, next] } : { state: 'done', start };
  if (runs(current)) return { state: 'going', start };
  return needsStart(pod, current, runtime)
    ? { state: 'going', start: [...start, current] }
    : { state: 'failed', start: [] };
}
