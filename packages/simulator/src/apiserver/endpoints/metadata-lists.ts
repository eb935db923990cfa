/**
 * Checks the ownerReferences and managedFields of an object that's being written.
 * Source: k8s.io/apiserver/pkg/endpoints/handlers/rest.go `dedupOwnerReferencesAndAddWarning`,
 * handlers/fieldmanager/admission.go.
 */
import { deepEqual, type KubeObject, type OwnerReference } from '../../api/object.ts';
import { type ManagedFields, Ownership, takeManagedFields } from '../managed-fields/ownership.ts';
import { managedFieldsError } from '../managed-fields/tracking.ts';

/**
 * Drops duplicate ownerReferences, and returns the field ownership to store. Only pass `ownership` after
 * mutating admission, which may have changed the managedFields.
 */
export function checkMetadataLists(
  draft: KubeObject,
  ownership: Ownership | undefined,
  warnings: string[],
): Ownership | undefined {
  dedupOwnerReferences(draft, warnings, ownership ? ' after mutating admission happens' : '');
  const admitted = ownership && takeManagedFields(draft);
  return admitted ? admittedOwnership(admitted, ownership, warnings) : ownership;
}

/** Drops owner references that are there twice, with a warning. */
function dedupOwnerReferences({ metadata }: KubeObject, warnings: string[], when: string): void {
  const unique: OwnerReference[] = [];
  const duplicates: string[] = [];
  for (const reference of metadata.ownerReferences ?? []) {
    if (unique.some((other) => deepEqual(other, reference))) duplicates.push(reference.uid);
    else unique.push(reference);
  }
  if (duplicates.length === 0) return;
  metadata.ownerReferences = unique;
  warnings.push(
    `.metadata.ownerReferences contains duplicate entries${when}; API server dedups owner references in 1.20+, and may reject such requests as early as 1.24; please fix your requests; duplicate UID(s) observed: ${duplicates.join(', ')}`,
  );
}

/** Uses the managedFields that admission has set, if they're valid. */
function admittedOwnership(admitted: ManagedFields, ownership: Ownership, warnings: string[]): Ownership {
  const error = managedFieldsError(admitted);
  if (error === undefined) return Ownership.known(admitted);
  warnings.push(
    `.metadata.managedFields was in an invalid state after admission; this could be caused by an outdated mutating admission controller; please fix your requests: ${error}`,
  );
  return ownership;
}
