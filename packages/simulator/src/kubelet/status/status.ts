/** Types and helpers for reading a Pod's state from the runtime, and for building the Pod's conditions. */

import type { PodCondition, PodStatus } from '../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../api/object.ts';
import type * as cri from '../../api/types/cri-v1.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { EPOCH_SECONDS, type Micros, micros, rfc3339 } from '../../sim/time.ts';

/** A Pod's sandboxes and containers as the runtime reports them, from oldest to newest. */
export interface RuntimeStatus {
  readonly sandboxes: readonly DeepReadonly<cri.PodSandboxStatus>[];
  readonly containers: readonly DeepReadonly<cri.ContainerStatus>[];
}

/** Says whether a Pod condition is True or False, and why. */
export type ConditionState = Pick<PodCondition, 'status' | 'reason' | 'message'>;

/** Returns status 'True' if all containers are ready, or 'False' with a message naming the unready ones. */
export function readiness(unready: readonly string[]): ConditionState {
  if (unready.length === 0) return { status: 'True' };
  return {
    status: 'False',
    reason: 'ContainersNotReady',
    message: `containers with unready status: [${unready.join(' ')}]`,
  };
}

export const observedGenerationField = ({
  metadata: { generation },
}: ReadonlyPod): { observedGeneration?: number } => (generation ? { observedGeneration: generation } : {});

/** Converts a CRI time, in nanoseconds since 1970, to the cluster's clock. */
export const timeOf = (nanos: string): Micros =>
  micros(Number(nanos.slice(0, -3)) - EPOCH_SECONDS * 1_000_000);

/** The newest sandbox, if it is ready. */
export function readySandbox({ sandboxes }: RuntimeStatus): DeepReadonly<cri.PodSandboxStatus> | undefined {
  const newest = sandboxes[sandboxes.length - 1];
  return newest?.state === 'SANDBOX_READY' ? newest : undefined;
}

/** All containers with this name, oldest first. Each restart creates a new container with the same name. */
export const containersNamed = (
  { containers }: RuntimeStatus,
  name: string,
): DeepReadonly<cri.ContainerStatus>[] => containers.filter((container) => container.metadata.name === name);

/** Sets a condition's `lastTransitionTime`: when its status last changed, such as from False to True. */
export function withTransition(
  condition: Omit<PodCondition, 'lastTransitionTime'>,
  previous: DeepReadonly<PodStatus>,
  now: Micros,
): PodCondition {
  const old = previous.conditions?.find(({ type }) => type === condition.type);
  const lastTransitionTime =
    old?.lastTransitionTime !== undefined && old.status === condition.status
      ? old.lastTransitionTime
      : rfc3339(now);
  return { ...condition, lastProbeTime: null as unknown as string, lastTransitionTime };
}
