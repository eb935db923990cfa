/** Adds managedFields to objects, for clients that want them. */
import { type DeepReadonly, deepFreeze, type KubeObject, type ManagedFieldsEntry } from '../../api/object.ts';
import type { Resource } from '../resource.ts';
import type { ManagedFields, Ownership } from './ownership.ts';
import { afterWrite, initialFields } from './tracking.ts';

/** An object's managedFields. `ownership` is undefined for the cluster's initial objects. */
export const managedFieldsOf = (
  resource: Resource,
  object: DeepReadonly<KubeObject>,
  ownership: Ownership | undefined,
): ManagedFields =>
  ownership
    ? ownership.entries((live, write) => deepFreeze(afterWrite(live, write)))
    : initialFields(resource, object);

/** Adds managedFields as the last key of the metadata, as in Go. An empty list is left out. */
export function withManagedFields(
  resource: Resource,
  object: KubeObject,
  ownership: Ownership | undefined,
): KubeObject {
  const managedFields = managedFieldsOf(resource, object, ownership) as ManagedFieldsEntry[];
  if (managedFields.length === 0) return object;
  return Object.freeze({ ...object, metadata: Object.freeze({ ...object.metadata, managedFields }) });
}

/** Whether `one` and `other` give the object the same managedFields, ignoring timestamps. */
export const sameOwners = (
  resource: Resource,
  object: DeepReadonly<KubeObject>,
  one: Ownership | undefined,
  other: Ownership | undefined,
): boolean =>
  jsonWithoutTimes(managedFieldsOf(resource, object, one)) ===
  jsonWithoutTimes(managedFieldsOf(resource, object, other));

const jsonWithoutTimes = (entries: ManagedFields): string =>
  JSON.stringify(entries.map((entry) => ({ ...entry, time: undefined })));
