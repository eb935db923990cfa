/**
 * Helpers that classify a Pod as active, ready, available and so on.
 * Source: pkg/controller/controller_utils.go and pkg/api/v1/pod/util.go, 1.36.4.
 */

import { EPOCH_SECONDS, type Micros, parseRfc3339, seconds } from '../sim/time.ts';
import type { Pod, PodCondition } from './generated/core-v1.ts';

/** Whether the Pod has succeeded or failed, so that none of its containers will run again. */
export const isTerminal = ({ status }: Pod): boolean =>
  status?.phase === 'Succeeded' || status?.phase === 'Failed';

export const isActive = (pod: Pod): boolean => !isTerminal(pod) && !pod.metadata.deletionTimestamp;

export const isTerminating = (pod: Pod): boolean =>
  !isTerminal(pod) && pod.metadata.deletionTimestamp !== undefined;

const readyCondition = ({ status }: Pod): PodCondition | undefined =>
  status?.conditions?.find(({ type, status }) => type === 'Ready' && status === 'True');

export const isReady = (pod: Pod): boolean => readyCondition(pod) !== undefined;

/** When the Pod became ready, or undefined if it isn't ready. */
export function readySince(pod: Pod): Micros | undefined {
  const ready = readyCondition(pod);
  return ready && timeOf(ready.lastTransitionTime);
}

/** How much longer the Pod has to stay ready to count as available. It's undefined if the Pod isn't ready. */
export function timeUntilAvailable(pod: Pod, minReadySeconds: number, now: Micros): Micros | undefined {
  // Fast path: most workloads don't set minReadySeconds, and parsing each Pod's timestamp would dominate a
  // sync.
  if (minReadySeconds === 0) return isReady(pod) ? (0 as Micros) : undefined;
  const since = readySince(pod);
  if (since === undefined) return undefined;
  return Math.max(0, since + seconds(minReadySeconds) - now) as Micros;
}

/** Converts a timestamp from an API object to the cluster's clock. */
export const timeOf = (time: string | null | undefined): Micros =>
  seconds((parseRfc3339(time ?? '') ?? EPOCH_SECONDS) - EPOCH_SECONDS);
