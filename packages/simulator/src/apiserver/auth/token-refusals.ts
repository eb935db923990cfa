/** The errors for an invalid TokenRequest. This file loads on demand. */

import type { ObjectMeta } from '../../api/object.ts';
import { badRequest, conflict, invalid, type StatusError } from '../../api/status.ts';
import { ErrorList } from '../../api/validation/field-errors.ts';

const KIND = { group: 'authentication.k8s.io', kind: 'TokenRequest' };

/** The error for a TokenRequest whose name differs from the service account in its URL. */
export const accountMismatch = (
  field: 'name' | 'namespace',
  metadata: ObjectMeta,
  name: string,
): StatusError =>
  invalidField(
    `metadata.${field}`,
    metadata[field],
    `must match the service account ${field} if specified`,
    name,
  );

export const accountUidMismatch = (requestedUid: string, uid: string, name: string): StatusError =>
  conflict(
    { group: KIND.group, resource: KIND.kind },
    name,
    `the UID in the token request (${requestedUid}) does not match the UID of the service account (${uid})`,
  );

export function wrongDuration(seconds: number): StatusError {
  const limit = seconds < 600 ? 'less than 10 minutes' : 'larger than 2^32 seconds';
  return invalidField('spec.expirationSeconds', seconds, `may not specify a duration ${limit}`);
}

export const boundUidMismatch = (kind: string, name: string, uid: string): StatusError =>
  conflict(
    { group: '', resource: kind },
    name,
    `the UID in the bound object reference (${uid}) does not match the UID in record. The object might have been deleted and then recreated`,
  );

export const podOfOtherAccount = (name: string): StatusError =>
  badRequest(
    `cannot bind token for serviceaccount "${name}" to pod running with different serviceaccount name.`,
  );

export const unsupportedBoundKind = (apiVersion: string, kind: string): StatusError =>
  badRequest(
    `cannot bind token to object of type ${apiVersion.includes('/') ? '' : '/'}${apiVersion}, Kind=${kind}`,
  );

function invalidField(field: string, value: unknown, why: string, name = ''): StatusError {
  const errors = new ErrorList();
  errors.invalid(field, value, why);
  return invalid(KIND, name, errors.causes);
}
