/** Derives a Pod's state from its stored status. */

import type {
  ContainerStateWaiting,
  ContainerStatus,
  PodCondition,
} from '@one-pod/simulator/api/generated/core-v1.ts';
import type { KubeObject, Pod } from '#engine';
import type { Run } from './run.ts';
import { writesOf } from './versions.ts';

export type PodState =
  'pending' | 'unschedulable' | 'starting' | 'not ready' | 'ready' | 'failing' | 'stopping' | 'finished';

/** The waiting reasons of a container that's starting normally. Any other reason is an error. */
const startingReasons = ['ContainerCreating', 'PodInitializing'];

export const isPod = (object: KubeObject | undefined): object is Pod =>
  object?.kind === 'Pod' && object.apiVersion === 'v1';

export const conditionOf = (object: unknown, type: string): PodCondition | undefined =>
  (object as Partial<Pod> | undefined)?.status?.conditions?.find((condition) => condition.type === type);

export const isReady = (object: unknown): boolean => conditionOf(object, 'Ready')?.status === 'True';

/** Returns the statuses of all containers, with the init containers first. */
export const containerStatusesOf = (pod: Partial<Pod> | undefined): ContainerStatus[] => [
  ...(pod?.status?.initContainerStatuses ?? []),
  ...(pod?.status?.containerStatuses ?? []),
];

/** Returns the reason and message of the first container that's waiting. */
export const waitingOf = (pod: Partial<Pod> | undefined): ContainerStateWaiting | undefined =>
  containerStatusesOf(pod).find(({ state }) => state?.waiting)?.state?.waiting;

const firstErrorReason = (reasons: readonly (string | undefined)[]): string | undefined =>
  reasons.find((reason) => reason !== undefined && !startingReasons.includes(reason));

/** Why a container can't start, or why the kubelet rejected or evicted the Pod. */
export function stuckReason(pod: Partial<Pod> | undefined): string | undefined {
  if (pod?.status?.phase === 'Failed') return pod.status.reason;
  return firstErrorReason(containerStatusesOf(pod).map(({ state }) => state?.waiting?.reason));
}

/**
 * Returns why a Pod is failing. Unlike `stuckReason`, this includes a container that exited with an error.
 */
export function failureReasonOf(pod: Pod): string | undefined {
  if (pod.status?.phase === 'Failed') return pod.status.reason ?? 'Failed';
  return firstErrorReason(
    containerStatusesOf(pod).map(
      ({ state }) =>
        state?.waiting?.reason ?? (state?.terminated?.exitCode ? state.terminated.reason : undefined),
    ),
  );
}

export function stateOf(pod: Pod): PodState {
  if (pod.metadata.deletionTimestamp) return 'stopping';
  if (pod.status?.phase === 'Succeeded') return 'finished';
  if (failureReasonOf(pod)) return 'failing';
  if (!pod.spec?.nodeName)
    return conditionOf(pod, 'PodScheduled')?.status === 'False' ? 'unschedulable' : 'pending';
  if (isReady(pod)) return 'ready';
  return pod.status?.phase === 'Running' ? 'not ready' : 'starting';
}

/** The kubelet's message, if the run ends with one of the Pod's containers waiting for this reason. */
export function waitingMessage(run: Run, pod: string, reason: string): string | undefined {
  return containerStatusesOf(writesOf(run, pod).at(-1)?.data.value as Pod | undefined)
    .map(({ state }) => state?.waiting)
    .find((waiting) => waiting?.reason === reason)?.message;
}

/** Extracts the root cause of a wrapped error: its last two clauses, without any `(pod: …)` suffix. */
export const causeIn = (message: string): string =>
  message
    .replace(/ \(pod: .*/s, '')
    .split(': ')
    .slice(-2)
    .join(': ');
