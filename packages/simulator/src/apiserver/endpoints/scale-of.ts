/** Builds an object's Scale, which shows its replica count in the same form for every kind. */

import type { Scale } from '../../api/generated/autoscaling-v1.ts';
import type { DeepReadonly, KubeObject } from '../../api/object.ts';

export const scaleKind = { group: 'autoscaling', version: 'v1', kind: 'Scale' };

/** Reads and writes the replica counts of one kind of object. */
export interface Scaling {
  /** The path of the desired replica count, such as `.spec.replicas`. */
  readonly replicasPath: string;
  read(object: DeepReadonly<KubeObject>): {
    readonly replicas: number;
    readonly current: number;
    /** The label selector for the Pods that count as replicas, such as `app=web`. */
    readonly selector: string;
  };
  /** Whether the desired replica count is missing, which can happen in a custom resource. */
  isUnset?(object: DeepReadonly<KubeObject>): boolean;
  write(draft: KubeObject, replicas: number): void;
}

export function scaleOf(object: DeepReadonly<KubeObject>, scaling: Scaling): Scale {
  const { name, namespace, uid, resourceVersion, creationTimestamp } = object.metadata;
  const { replicas, current, selector } = scaling.read(object);
  return {
    kind: 'Scale',
    apiVersion: 'autoscaling/v1',
    metadata: { name, namespace, uid, resourceVersion, creationTimestamp } as Scale['metadata'],
    spec: { ...(replicas !== 0 && { replicas }) },
    status: { replicas: current, ...(selector && { selector }) },
  };
}

/** Maps an updated object to the Scale that the request sent, so that admission can see that Scale. */
export const requestedScales: WeakMap<object, Scale> = new WeakMap();
