/** The states that `cluster.until` can wait for. Its error messages are in until-errors.ts. */

import type { Pod, PodStatus } from '../api/generated/core-v1.ts';
import type { DeepReadonly } from '../api/object.ts';

type PodPhase = NonNullable<PodStatus['phase']>;

/** A Pod's state to wait for. `pod` is the Pod's name, and `namespace` defaults to `default`. */
export type PodState = { readonly pod: string; readonly namespace?: string } & (
  | { readonly phase: PodPhase }
  /** Waits until a condition is True, such as `Ready`, `PodScheduled` or `Initialized`. */
  | { readonly condition: string }
  | { readonly deleted: true }
  /** Waits until the Pod runs, or until it's clear that it doesn't. */
  | { readonly settled: true }
);

const podPhases: readonly PodPhase[] = ['Pending', 'Running', 'Succeeded', 'Failed', 'Unknown'];

/** Whether the value is a valid PodState. It may come from plain JavaScript, so it could be anything. */
export function isPodState(state: PodState): boolean {
  const { pod, phase, condition, deleted, settled } = state as unknown as Record<string, unknown>;
  if (typeof pod !== 'string' || pod === '') return false;
  return phase === undefined
    ? (condition ?? deleted ?? settled) !== undefined
    : podPhases.includes(phase as PodPhase);
}

/** Whether `pod` matches `state`, such as `phase: 'Running'`. `pod` is undefined if the Pod doesn't exist. */
export function isReached(state: PodState, pod: DeepReadonly<Pod> | undefined): boolean {
  if ('deleted' in state) return pod === undefined;
  if ('settled' in state) return pod === undefined || hasSettled(pod.status);
  if ('phase' in state) return pod?.status.phase === state.phase;
  const conditions = pod?.status.conditions ?? [];
  return conditions.some(({ type, status }) => type === state.condition && status === 'True');
}

/** Whether the Pod has left `Pending`, or its status shows an error that keeps it from starting. */
function hasSettled(status: DeepReadonly<PodStatus>): boolean {
  const { phase, conditions = [], initContainerStatuses = [], containerStatuses = [] } = status;
  return (
    phase !== 'Pending' ||
    conditions.some((each) => each.type === 'PodScheduled' && each.status === 'False') ||
    [...initContainerStatuses, ...containerStatuses].some(
      ({ state }) => state?.terminated?.exitCode || /Err|Invalid|BackOff/.test(state?.waiting?.reason ?? ''),
    )
  );
}
