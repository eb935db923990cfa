/**
 * The error for a write whose uid or resourceVersion precondition fails.
 * Source: k8s.io/apiserver/pkg/storage/interfaces.go `Preconditions`.
 */
import { conflict, type StatusError } from '../../api/status.ts';
import { storageKey } from '../storage/storage.ts';
import type { StoredResource } from '../storage/stored-resource.ts';

/** Builds the 409 for a uid or resourceVersion mismatch. `actual` is empty if there's no object. */
export function preconditionFailed(
  resource: StoredResource,
  { namespace, name }: { readonly namespace: string; readonly name: string },
  what: 'UID' | 'ResourceVersion',
  wanted: string,
  actual = '',
): StatusError {
  const key = storageKey(resource, namespace, name);
  const why = `StorageError: invalid object, Code: 4, Key: ${key}, ResourceVersion: 0, AdditionalErrorMsg: Precondition failed: ${what} in precondition: ${wanted}, ${what} in object meta: ${actual}`;
  return conflict(resource, name, why);
}
