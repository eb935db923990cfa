/** Sorts an object's metadata fields and drops the empty ones, to match a real API server's JSON. */
import type { ObjectMeta } from '../../api/object.ts';

/**
 * Copies the non-empty metadata fields, in the same order as in a real API server's JSON.
 * `selfLink` is left out, because it's never stored. A loop over the keys would be shorter, but much slower.
 */
export function metadataInOrder(
  metadata: ObjectMeta,
  resourceVersion: string | undefined = metadata.resourceVersion,
): ObjectMeta {
  const ordered: ObjectMeta = {};
  if (metadata.name) ordered.name = metadata.name;
  if (metadata.generateName) ordered.generateName = metadata.generateName;
  if (metadata.namespace) ordered.namespace = metadata.namespace;
  if (metadata.uid) ordered.uid = metadata.uid;
  if (resourceVersion) ordered.resourceVersion = resourceVersion;
  if (typeof metadata.generation === 'number') ordered.generation = metadata.generation;
  if (metadata.creationTimestamp) ordered.creationTimestamp = metadata.creationTimestamp;
  if (metadata.deletionTimestamp) ordered.deletionTimestamp = metadata.deletionTimestamp;
  if (typeof metadata.deletionGracePeriodSeconds === 'number')
    ordered.deletionGracePeriodSeconds = metadata.deletionGracePeriodSeconds;
  if (isNonEmpty(metadata.labels)) ordered.labels = metadata.labels;
  if (isNonEmpty(metadata.annotations)) ordered.annotations = metadata.annotations;
  if (isNonEmpty(metadata.ownerReferences)) ordered.ownerReferences = metadata.ownerReferences;
  if (isNonEmpty(metadata.finalizers)) ordered.finalizers = metadata.finalizers;
  // Keep an empty list too. A client can send one to clear the stored managedFields.
  if (metadata.managedFields) ordered.managedFields = metadata.managedFields;
  return ordered;
}

const isNonEmpty = <T extends object>(value: T | undefined): value is T =>
  !!value && Object.keys(value).length > 0;
