/** Validates ownerReferences and finalizers. Source: k8s.io/apimachinery/pkg/api/validation/objectmeta.go. */

import { goQuote } from '../../api/encoding/go-quote.ts';
import type { DeepReadonly, ObjectMeta } from '../../api/object.ts';
import type { ErrorList } from '../../api/validation/field-errors.ts';
import { qualifiedNameErrors } from '../../api/validation/names.ts';
import type { StoredResource } from '../storage/stored-resource.ts';
import type { Check } from './checks.ts';

const standardFinalizers = ['kubernetes', 'orphan', 'foregroundDeletion'];

export function validateOwners(owners: DeepReadonly<ObjectMeta['ownerReferences']>, errors: ErrorList): void {
  const field = 'metadata.ownerReferences';
  let controller: string | undefined;
  for (const owner of owners ?? []) {
    const { apiVersion, kind, name, uid } = owner;
    if (!apiVersion || apiVersion.split('/').length > 2) {
      errors.invalid(`${field}.apiVersion`, apiVersion ?? '', 'version must not be empty');
    }
    if (!kind) errors.invalid(`${field}.kind`, kind ?? '', 'must not be empty');
    if (!name) errors.invalid(`${field}.name`, name ?? '', 'must not be empty');
    if (!uid) errors.invalid(`${field}.uid`, uid ?? '', 'must not be empty');
    if (apiVersion === 'v1' && kind === 'Event') {
      errors.invalid(field, owner, '/v1, Kind=Event is disallowed from being an owner');
    }
    if (!owner.controller) continue;
    const ownerName = `${kind}/${name}`;
    if (controller !== undefined) {
      errors.invalid(
        field,
        owners,
        `Only one reference can have Controller set to true. Found "true" in references for ${controller} and ${ownerName}`,
      );
    }
    controller ??= ownerName;
  }
}

export function validateFinalizers(
  finalizers: readonly string[] = [],
  errors: ErrorList,
  allowUnprefixedFinalizers: boolean,
): void {
  for (const finalizer of finalizers) {
    errors.allInvalid('metadata.finalizers', finalizer, qualifiedNameErrors(finalizer));
  }
  if (finalizers.includes('orphan') && finalizers.includes('foregroundDeletion')) {
    errors.invalid(
      'metadata.finalizers',
      finalizers,
      'finalizer orphan and foregroundDeletion cannot be both set',
    );
  }
  if (!allowUnprefixedFinalizers) validateFinalizerPrefixes(finalizers, errors);
}

/** The API groups whose finalizers don't need a domain prefix. */
const lenientGroups =
  /^(admissionregistration|apiextensions|apiregistration|coordination|events|node|policy)(\.k8s\.io)?$/;

/** Checks that finalizers have a domain, as in `example.com/cleanup`. Some resource types skip this check. */
export function validateUpdatedFinalizers(
  finalizers: readonly string[],
  { group, resource, goType }: StoredResource,
  errors: ErrorList,
): void {
  if (!goType && !lenientGroups.test(group) && resource !== 'events')
    validateFinalizerPrefixes(finalizers, errors);
}

function validateFinalizerPrefixes(finalizers: readonly string[], errors: ErrorList): void {
  finalizers.forEach((finalizer, i) => {
    validateFinalizerPrefix(finalizer, `metadata.finalizers[${i}]`, errors);
  });
}

const validateFinalizerPrefix: Check<string> = (finalizer, field, errors) => {
  if (finalizer.includes('/') || standardFinalizers.includes(finalizer)) return;
  errors.invalid(field, finalizer, 'name is neither a standard finalizer name nor is it fully qualified');
};

/**
 * Validates a name in a Namespace's `spec.finalizers`. These finalizers keep the Namespace from being removed
 * until the objects in it are deleted.
 */
export const validateFinalizerName: Check<string> = (name, field, errors) => {
  errors.allInvalid(field, name, qualifiedNameErrors(name));
  validateFinalizerPrefix(name, field, errors);
};

/** Rejects new finalizers on an object that's being deleted. */
export function validateAddedFinalizers(
  metadata: DeepReadonly<ObjectMeta>,
  old: DeepReadonly<ObjectMeta>,
  errors: ErrorList,
): void {
  const added = (metadata.finalizers ?? [])
    .filter((finalizer) => !old.finalizers?.includes(finalizer))
    .sort();
  if (added.length > 0) {
    const names = added.map((finalizer) => goQuote(finalizer)).join(', ');
    const why = 'no new finalizers can be added if the object is being deleted, found new finalizers';
    errors.forbidden('metadata.finalizers', `${why} []string{${names}}`);
  }
}
