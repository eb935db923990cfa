import type { ObjectReference } from './generated/core-v1.ts';
import type { DeepReadonly, KubeObject } from './object.ts';

/** Builds a reference to an object, as used in Events. */
export function objectReference({ kind, apiVersion, metadata }: DeepReadonly<KubeObject>): ObjectReference {
  const { namespace, name, uid, resourceVersion } = metadata;
  return {
    kind,
    ...(namespace && { namespace }),
    ...(name && { name }),
    ...(uid && { uid }),
    apiVersion,
    ...(resourceVersion && { resourceVersion }),
  };
}
