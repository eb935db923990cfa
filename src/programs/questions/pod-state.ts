/** How a Pod is doing, according to its stored status. */

import type { KubeObject, Pod } from '#engine';
import type { Run } from './run.ts';
import { writesOf } from './versions.ts';

export type PodState =
  | 'pending'
  | 'unschedulable'
  | 'starting'
  | 'not ready'
  | 'ready'
  | 'failing'
  | 'stopping'
  | 'finished';

/** The waiting reasons of a container that's on its way. Every other one means that something went wrong. */
const onItsWay = ['ContainerCreating', 'PodInitializing'];

export const isPod = (object: KubeObject | undefined): object is Pod =>
  object?.kind === 'Pod' && object.apiVersion === 'v1';

interface WithConditions {
  readonly status?:
    | { readonly conditions?: readonly { readonly type?: string; readonly status?: string }[] }
    | undefined;
}

/** The status of one of an object's conditions: `True`, `False` or `Unknown`. */
export const conditionOf = (object: unknown, type: string): string | undefined =>
  (object as WithConditions).status?.conditions?.find((condition) => condition.type === type)?.status;

/** A container's waiting reason, or the reason why the Pod has failed. */
export function troubleOf({ status }: Pod): string | undefined {
  if (status?.phase === 'Failed') return status.reason ?? 'Failed';
  return [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])]
    .map(
      ({ state }) =>
        state?.waiting?.reason ?? (state?.terminated?.exitCode ? state.terminated.reason : undefined),
    )
    .find((reason) => reason !== undefined && !onItsWay.includes(reason));
}

export function stateOf(pod: Pod): PodState {
  if (pod.metadata.deletionTimestamp) return 'stopping';
  if (pod.status?.phase === 'Succeeded') return 'finished';
  if (troubleOf(pod)) return 'failing';
  if (!pod.spec?.nodeName) return conditionOf(pod, 'PodScheduled') === 'False' ? 'unschedulable' : 'pending';
  if (conditionOf(pod, 'Ready') === 'True') return 'ready';
  return pod.status?.phase === 'Running' ? 'not ready' : 'starting';
}

/** The kubelet's message, if the run ends with one of the Pod's containers waiting for this reason. */
export function waitingMessage(run: Run, pod: string, reason: string): string | undefined {
  const { status } = (writesOf(run, pod).at(-1)?.data.value ?? {}) as Partial<Pod>;
  return [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])]
    .map(({ state }) => state?.waiting)
    .find((waiting) => waiting?.reason === reason)?.message;
}
