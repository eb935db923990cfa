/** Validates an object's metadata. Source: k8s.io/apimachinery/pkg/api/validation/objectmeta.go. */

import { utf8Length } from '../../api/encoding/utf8-length.ts';
import type { DeepReadonly, ObjectMeta } from '../../api/object.ts';
import { ErrorList } from '../../api/validation/field-errors.ts';
import { dnsSubdomainErrors, labelValueErrors, qualifiedNameErrors } from '../../api/validation/names.ts';
import { validateAddedFinalizers, validateFinalizers, validateOwners } from './owners-and-finalizers.ts';

export const ANNOTATIONS_BYTES_MAX = 262_144;

type NameErrors = (name: string) => string[];

/** Validates a new object's metadata. By default, the name must be a valid DNS subdomain. */
export function validateMetadata(
  metadata: DeepReadonly<ObjectMeta>,
  nameErrors: NameErrors = dnsSubdomainErrors,
  errors: ErrorList = new ErrorList(),
  allowUnprefixedFinalizers = false,
): ErrorList {
  const { name, generateName, labels, annotations, ownerReferences, finalizers } = metadata;
  if (generateName) {
    // `web-` is a valid prefix but not a valid name, so replace its ending with a letter before checking.
    const masked = generateName.replace(/.-$/, 'a');
    errors.allInvalid('metadata.generateName', generateName, nameErrors(masked));
  }
  if (!name) errors.required('metadata.name', 'name or generateName is required');
  else errors.allInvalid('metadata.name', name, nameErrors(name));
  errors.notNegative('metadata.generation', metadata.generation);
  validateLabels('metadata.labels', labels, errors);
  validateAnnotations(annotations, errors);
  if (ownerReferences) validateOwners(ownerReferences, errors);
  if (finalizers) validateFinalizers(finalizers, errors, allowUnprefixedFinalizers);
  return errors;
}

/** Validates the metadata of a kind whose finalizers don't need a domain prefix. */
export const validateLenientMetadata = (metadata: DeepReadonly<ObjectMeta>): ErrorList =>
  validateMetadata(metadata, undefined, undefined, true);

/** Rejects forbidden metadata changes, such as a new name. Source: `ValidateObjectMetaAccessorUpdate`. */
export function validateMetadataUpdate(
  metadata: DeepReadonly<ObjectMeta>,
  old: DeepReadonly<ObjectMeta>,
  errors: ErrorList,
): void {
  if (old.deletionTimestamp) validateAddedFinalizers(metadata, old, errors);
  errors.immutable('metadata.name', metadata.name ?? '', old.name ?? '');
  for (const field of immutable) errors.immutable(`metadata.${field}`, metadata[field], old[field]);
  validateLabels('metadata.labels', metadata.labels, errors);
  validateAnnotations(metadata.annotations, errors);
  if (metadata.ownerReferences) validateOwners(metadata.ownerReferences, errors);
}

const immutable = [
  'namespace',
  'uid',
  'creationTimestamp',
  'deletionTimestamp',
  'deletionGracePeriodSeconds',
] as const;

export function validateLabels(
  field: string,
  labels: Readonly<Record<string, string>> | undefined,
  errors: ErrorList,
): void {
  for (const [key, value] of Object.entries(labels ?? {})) {
    errors.allInvalid(field, key, qualifiedNameErrors(key));
    errors.allInvalid(field, value, labelValueErrors(value));
  }
}

export function validateAnnotations(
  annotations: Readonly<Record<string, string>> | undefined,
  errors: ErrorList,
  field = 'metadata.annotations',
): void {
  let size = 0;
  for (const [key, value] of Object.entries(annotations ?? {})) {
    errors.allInvalid(field, key, qualifiedNameErrors(key.toLowerCase()));
    size += utf8Length(key) + utf8Length(value);
  }
  if (size > ANNOTATIONS_BYTES_MAX) errors.tooLong(field, ANNOTATIONS_BYTES_MAX);
}
