/**
 * Matches PersistentVolumeClaims with PersistentVolumes, for both the scheduler and the volume controller.
 * Source: k8s.io/component-helpers/storage/volume, helpers.go and pv_helpers.go, 1.36.4.
 */

import type { PersistentVolume } from '../../api/generated/core-v1.ts';
import { type DeepReadonly, deepCopy, deepFreeze } from '../../api/object.ts';
import { quantityValue } from '../../api/quantities.ts';
import { type Labels, labelSelector } from '../../api/selectors.ts';
import type { StorageClass } from '../../api/types/storage-v1.ts';
import { matchesNodeSelector } from './node-affinity.ts';
import type { Claim, Volume } from './volume-binding.ts';
import { classAnnotation, classOfClaim } from './volume-claims.ts';

/** This annotation says that a controller, not a user, bound the claim or volume. */
export const boundByController = 'pv.kubernetes.io/bound-by-controller';
/** This annotation marks a claim as bound. Such a claim never gets another volume. */
export const bindCompleted = 'pv.kubernetes.io/bind-completed';

/** The annotation that names the scheduler's chosen node. The new volume must be reachable from that node. */
export const selectedNode = 'volume.kubernetes.io/selected-node';

export const classOfVolume = ({ metadata, spec }: Volume): string =>
  metadata.annotations?.[classAnnotation] ?? spec?.storageClassName ?? '';

export const isFullyBound = ({ metadata, spec }: Claim): boolean =>
  Boolean(spec?.volumeName) && metadata.annotations?.[bindCompleted] !== undefined;

/** How much a claim asks for, in bytes. */
export const claimBytes = ({ spec }: Claim): number => quantityValue(spec?.resources?.requests?.storage ?? 0);

/** Whether a node with these labels matches the volume's node affinity. True if `labels` is undefined. */
export function isReachable({ spec }: Volume, labels: Labels | undefined): boolean {
  const required = spec?.nodeAffinity?.required;
  return !required || !labels || matchesNodeSelector(required, { name: '', labels });
}

/** Whether the volume is reserved for this claim. */
export function isReservedFor({ spec }: Volume, { metadata }: Claim): boolean {
  const reference = spec?.claimRef;
  if (!reference || reference.name !== metadata.name || reference.namespace !== metadata.namespace)
    return false;
  return !reference.uid || reference.uid === metadata.uid;
}

/**
 * Picks the volume that's reserved for the claim, or else the smallest matching volume. Skips volumes in
 * `taken`. `labels` are the labels of the node that needs to reach the volume.
 * Source: `FindMatchingVolume`.
 */
export function findMatchingVolume(
  claim: Claim,
  volumes: readonly Volume[],
  labels?: Labels,
  taken: ReadonlySet<string> = new Set(),
): Volume | undefined {
  const wanted = claimBytes(claim);
  const selector = claim.spec?.selector && labelSelector(claim.spec.selector);
  let smallest: { volume: Volume; bytes: number } | undefined;
  for (const volume of volumes) {
    const reserved = isReservedFor(volume, claim);
    if (taken.has(volume.metadata.name ?? '') || (volume.spec?.claimRef && !reserved)) continue;
    const bytes = quantityValue(volume.spec?.capacity?.storage ?? 0);
    if (bytes < wanted || volume.metadata.deletionTimestamp) continue;
    if (!hasSameMode(claim, volume) || !hasSameAttributes(claim, volume)) continue;
    if (reserved) return isReachable(volume, labels) ? volume : undefined;
    if (volume.status?.phase !== 'Available' || classOfVolume(volume) !== classOfClaim(claim)) continue;
    if (selector && !selector.matches(volume.metadata.labels)) continue;
    if (!hasAccessModes(claim, volume) || !isReachable(volume, labels)) continue;
    if (!smallest || bytes < smallest.bytes) smallest = { volume, bytes };
  }
  return smallest?.volume;
}

export const hasSameMode = ({ spec: claim }: Claim, { spec: volume }: Volume): boolean =>
  (claim?.volumeMode ?? 'Filesystem') === (volume?.volumeMode ?? 'Filesystem');

export const hasSameAttributes = ({ spec: claim }: Claim, { spec: volume }: Volume): boolean =>
  (claim?.volumeAttributesClassName ?? '') === (volume?.volumeAttributesClassName ?? '');

export const hasAccessModes = ({ spec: claim }: Claim, { spec: volume }: Volume): boolean =>
  (claim?.accessModes ?? []).every((mode) => volume?.accessModes?.includes(mode));

/** Returns the volume with its `claimRef` set to the claim. The original isn't changed. */
export function withClaimRef(volume: Volume, claim: Claim): Volume {
  const { namespace = '', name = '', uid = '', resourceVersion = '' } = claim.metadata;
  const draft = deepCopy<PersistentVolume>(volume as PersistentVolume);
  const reference = volume.spec?.claimRef;
  const exact = isReservedFor(volume, claim) && reference?.uid === uid;
  const byUser = isReservedFor(volume, claim) || volume.metadata.annotations?.[boundByController];
  if (exact && byUser) return volume;
  if (!exact) {
    draft.spec ??= {};
    draft.spec.claimRef = {
      kind: 'PersistentVolumeClaim',
      namespace,
      name,
      uid,
      apiVersion: 'v1',
      resourceVersion,
    };
  }
  if (!byUser) (draft.metadata.annotations ??= {})[boundByController] = 'yes';
  return deepFreeze(draft);
}

/** Whether the StorageClass's `allowedTopologies` match a node's labels. An empty list allows every node. */
export function allowsTopology(storageClass: DeepReadonly<StorageClass>, labels: Labels): boolean {
  const { allowedTopologies = [] } = storageClass;
  if (allowedTopologies.length === 0) return true;
  return allowedTopologies.some(
    ({ matchLabelExpressions = [] }) =>
      matchLabelExpressions.length > 0 &&
      matchLabelExpressions.every(({ key, values }) => values.includes(labels[key] ?? '') && key in labels),
  );
}
