/**
 * Translates ownership of the replica count between an object's managedFields and those of its Scale.
 * Source: k8s.io/apimachinery/pkg/util/managedfields/scalehandler.go.
 */
import type { ManagedFieldsEntry } from '../../api/object.ts';
import { FieldSet } from './field-set.ts';
import { decodeManagedFields, encodeManagedFields, identifierOf, managerOf } from './managers.ts';
import type { ManagedFieldsEntries } from './tracking.ts';
import type { OwnedSet } from './updater.ts';

/** The path of the replica count in one API version of a kind. */
export interface ReplicasField {
  readonly apiVersion: string;
  readonly replicasPath: string;
}

const scaleReplicas: ReplicasField = { apiVersion: 'autoscaling/v1', replicasPath: '.spec.replicas' };

/** The managedFields of an object's Scale. */
export const scaleFields = (entries: ManagedFieldsEntries, parent: ReplicasField): ManagedFieldsEntry[] =>
  encodeManagedFields({ managers: replicasOwners(entries, parent, scaleReplicas), times: new Map() });

/** Returns the object's managedFields, with the replica count's owners copied from its Scale. */
export function parentFields(
  entries: ManagedFieldsEntries,
  scale: ManagedFieldsEntries,
  parent: ReplicasField,
): ManagedFieldsEntry[] {
  const before = decodeManagedFields(entries);
  const managers = replicasOwners(scale, scaleReplicas, parent);
  const replicas = setOf(parent);
  for (const [identifier, owned] of before.managers) {
    const set = managers.has(identifier) ? owned.set.union(replicas) : owned.set.difference(replicas);
    if (!set.isEmpty) managers.set(identifier, { ...owned, set });
  }
  // As in the real server, a new owner's entry has no time.
  return encodeManagedFields({ managers, times: before.times });
}

/**
 * Finds the managers that own the field `from`, and returns entries in which they own only the field `to`.
 */
function replicasOwners(
  entries: ManagedFieldsEntries,
  from: ReplicasField,
  to: ReplicasField,
): Map<string, OwnedSet> {
  const { apiVersion } = to;
  const owners = new Map<string, OwnedSet>();
  for (const [identifier, { set, applied }] of decodeManagedFields(entries).managers) {
    if (set.intersection(setOf(from)).isEmpty) continue;
    const manager = identifierOf({ ...managerOf(identifier), apiVersion });
    owners.set(manager, { set: setOf(to), apiVersion, applied });
  }
  return owners;
}

function setOf({ replicasPath }: ReplicasField): FieldSet {
  const names = replicasPath.split('.').slice(1);
  return FieldSet.of([names.map((name) => `f:${name}`)]);
}
