/** Reduces an object to the fields that the recordings in tests/golden/recordings/life track. */

import type { Node, Pod, Service } from '../../../../src/api/generated/core-v1.ts';
import type { EndpointSlice } from '../../../../src/api/generated/discovery-v1.ts';
import type { KubeObject } from '../../../../src/api/object.ts';
import type { Deployment, ReplicaSet } from '../../../../src/api/types/apps-v1.ts';
import type { ObjectState } from './recording.ts';

/** Returns the object's tracked fields, or undefined for a kind that isn't recorded. */
export function stateOf(object: KubeObject): ObjectState | undefined {
  switch (object.kind) {
    case 'Pod':
      return podState(object as Pod);
    case 'EndpointSlice':
      return sliceState(object as EndpointSlice);
    case 'Node':
      return nodeState(object as Node);
    case 'Service':
      return { clusterIP: (object as Service).spec?.clusterIP };
    case 'Deployment':
      return { generation: (object as Deployment).metadata.generation };
    case 'ReplicaSet':
      return { replicas: (object as ReplicaSet).spec?.replicas };
    default:
      return undefined;
  }
}

function podState({ metadata, spec, status }: Pod): ObjectState {
  const condition = (type: string) => status?.conditions?.find((each) => each.type === type);
  const scheduled = condition('PodScheduled');
  return {
    owner: metadata.ownerReferences?.[0]?.name,
    node: spec.nodeName,
    unschedulable: scheduled?.status === 'False' ? true : undefined,
    phase: status?.phase,
    ip: status?.podIP,
    ready: condition('Ready')?.status === 'True',
    disruption: condition('DisruptionTarget')?.reason,
    gracePeriod: metadata.deletionGracePeriodSeconds,
    finalizers: metadata.finalizers?.join(' ') || undefined,
    exitCode: status?.containerStatuses?.[0]?.state?.terminated?.exitCode,
  };
}

/** Maps each Pod's name to its endpoint conditions that are true, such as 'ready serving'. */
function sliceState({ endpoints }: EndpointSlice): ObjectState {
  const entries = (endpoints ?? []).map(({ targetRef, conditions }): [string, string] => [
    targetRef?.name ?? '',
    (['ready', 'serving', 'terminating'] as const).filter((name) => conditions?.[name]).join(' '),
  ]);
  return Object.fromEntries(entries.sort());
}

function nodeState({ spec, status }: Node): ObjectState {
  const taints = (spec?.taints ?? []).map(({ key, effect }) => [`${key}:${effect}`, true]);
  return {
    ready: status?.conditions?.find(({ type }) => type === 'Ready')?.status,
    ...Object.fromEntries(taints.sort()),
  };
}
