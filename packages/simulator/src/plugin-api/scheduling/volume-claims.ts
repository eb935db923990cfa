/** Helpers for a Pod's PersistentVolumeClaims. Source: k8s.io/component-helpers/storage/ephemeral, 1.36.4. */

import type { Pod, Volume } from '../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../api/object.ts';
import type { Handle } from './framework.ts';
import type { ReadonlyPod } from './readonly-pod.ts';
import type { Claim } from './volume-binding.ts';

/** The old way to name the StorageClass of a claim or volume. It wins over `spec.storageClassName`. */
export const classAnnotation = 'volume.beta.kubernetes.io/storage-class';

/** The name of a PersistentVolumeClaim's StorageClass, or `''` if it has none. */
export const classOfClaim = ({ metadata, spec }: Claim): string =>
  metadata.annotations?.[classAnnotation] ?? spec?.storageClassName ?? '';

/**
 * The name of the claim that a volume uses.
 * For a generic ephemeral volume, the name is `<pod name>-<volume name>`.
 */
export const claimNameOf = (
  pod: ReadonlyPod,
  { name, persistentVolumeClaim, ephemeral }: DeepReadonly<Volume>,
): string | undefined =>
  persistentVolumeClaim?.claimName ?? (ephemeral ? `${pod.metadata.name}-${name}` : undefined);

/** Looks up a claim by its name, in the Pod's namespace. */
export const claimOf = (pod: ReadonlyPod, name: string, handle: Handle): Claim | undefined =>
  handle.get('persistentvolumeclaims', `${pod.metadata.namespace}/${name}`) as Claim | undefined;

/** Returns an error message if the claim for an ephemeral volume doesn't belong to this Pod. */
export function foreignClaim(
  { metadata: pod }: DeepReadonly<Pod>,
  { metadata: claim }: Claim,
): string | undefined {
  const owner = claim.ownerReferences?.find(({ controller }) => controller);
  if (claim.namespace === pod.namespace && owner && owner.uid === pod.uid) return undefined;
  return `PVC ${claim.namespace}/${claim.name} was not created for pod ${pod.namespace}/${pod.name} (pod is not owner)`;
}

/** Whether the Pod uses this claim. */
export const usesClaim = (pod: ReadonlyPod, { metadata }: Claim): boolean =>
  metadata.namespace === pod.metadata.namespace &&
  (pod.spec.volumes ?? []).some((volume) => claimNameOf(pod, volume) === metadata.name);
