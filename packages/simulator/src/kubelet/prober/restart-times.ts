/** Decides which probe results survive a restart of the kubelet. Source: pkg/kubelet/prober, 1.36.4. */

import type { ContainerStatus } from '../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../api/object.ts';
import { EPOCH_SECONDS, type Micros, parseRfc3339, seconds } from '../../sim/time.ts';
import type { WorkerContext } from '../worker-context.ts';

const TRUSTED_MICROS = seconds(10);

/** The time of each kubelet's latest restart, if it has had one. */
export const restartTimes: WeakMap<WorkerContext, Micros> = new WeakMap();

export const restartTimeOf = (kubelet: WorkerContext): number =>
  restartTimes.get(kubelet) ?? Number.NEGATIVE_INFINITY;

/** The container's start time on the cluster's clock, in microseconds, rounded down to a whole second. */
export const startTimeOf = ({ state }: DeepReadonly<ContainerStatus>): number =>
  ((parseRfc3339(state?.running?.startedAt ?? '') ?? 0) - EPOCH_SECONDS) * 1_000_000;

/**
 * Whether a restarted kubelet trusts a container's earlier probe results. It does if the container was over
 * 10 seconds old when the kubelet restarted.
 */
export const isTrusted = (kubelet: WorkerContext, container: DeepReadonly<ContainerStatus>): boolean =>
  startTimeOf(container) < restartTimeOf(kubelet) - TRUSTED_MICROS;
