/**
 * A cluster event is a change that could make a waiting Pod schedulable, such as a new node. A plugin
 * registers for the events that could help a Pod it rejected. For each event, the plugin can add a hint
 * function, which decides whether a particular change is worth a retry.
 * Source: k8s.io/kube-scheduler/framework/types.go and pkg/scheduler/framework/events.go, 1.36.4.
 */
import type { DeepReadonly, KubeObject } from '../../api/object.ts';
import type { ReadonlyPod } from './readonly-pod.ts';

/** What changed in the cluster. `Pod` covers both `AssignedPod` and `UnschedulablePod`. */
export type EventResource =
  | 'Pod'
  | 'AssignedPod'
  | 'UnschedulablePod'
  | 'Node'
  | 'PersistentVolume'
  | 'PersistentVolumeClaim'
  | 'storage.k8s.io/CSINode'
  | 'storage.k8s.io/CSIDriver'
  | 'storage.k8s.io/CSIStorageCapacity'
  | 'storage.k8s.io/StorageClass'
  | 'storage.k8s.io/VolumeAttachment'
  | 'resource.k8s.io/ResourceClaim'
  | 'resource.k8s.io/ResourceSlice'
  | 'resource.k8s.io/DeviceClass'
  | '*';

/** How the object changed. Source: kube-scheduler/framework/types.go, `ActionType`. */
export type EventAction =
  | 'Add'
  | 'Delete'
  | 'Update'
  | 'UpdateNodeAllocatable'
  | 'UpdateNodeLabel'
  | 'UpdateNodeTaint'
  | 'UpdateNodeCondition'
  | 'UpdateNodeAnnotation'
  | 'UpdateNodeDeclaredFeature'
  | 'UpdatePodLabel'
  | 'UpdatePodScaleDown'
  | 'UpdatePodToleration'
  | 'UpdatePodSchedulingGatesEliminated'
  | 'UpdatePodGeneratedResourceClaim'
  | '*';

/** A change that can make the scheduler retry a Pod. `label` is a custom name for the change in the trace. */
export interface ClusterEvent {
  readonly resource: EventResource;
  readonly action: EventAction;
  readonly label?: string;
}

/** Whether an event is a reason to try a Pod again. */
export type QueueingHint = 'Queue' | 'QueueSkip';

/** Decides whether a change could make a rejected Pod schedulable. Return `Queue` to retry the Pod. */
export type QueueingHintFunction = (
  pod: ReadonlyPod,
  before: DeepReadonly<KubeObject> | undefined,
  after: DeepReadonly<KubeObject> | undefined,
) => QueueingHint;

/** A cluster change that a plugin watches for. `hint` says if the change could help a rejected Pod. */
export interface ClusterEventWithHint {
  readonly resource: EventResource;
  readonly actions: readonly EventAction[];
  readonly hint?: QueueingHintFunction;
}

export const eventLabel = ({ resource, action, label }: ClusterEvent): string =>
  label ?? `${resource}${action}`;

/** Whether the event that happened matches one that a plugin asked to be told about. */
export function eventMatches(registered: ClusterEventWithHint, happened: ClusterEvent): boolean {
  if (happened.resource === '*') return true;
  if (!resourceMatches(registered.resource, happened.resource)) return false;
  return registered.actions.some(
    (action) =>
      action === '*' ||
      action === happened.action ||
      (action === 'Update' && happened.action.startsWith('Update')),
  );
}

function resourceMatches(registered: EventResource, happened: EventResource): boolean {
  if (registered === '*' || registered === happened) return true;
  return registered === 'Pod' && (happened === 'AssignedPod' || happened === 'UnschedulablePod');
}
