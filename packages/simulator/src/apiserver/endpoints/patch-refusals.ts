/** The errors for unusable patches. Source: k8s.io/apiserver/pkg/endpoints/handlers/patch.go. */
import type { PatchType } from '../../api/client/client.ts';
import type { PatchError } from '../../api/patch/patch-error.ts';
import { badRequest, StatusError } from '../../api/status.ts';

/**
 * The 415 for an unsupported patch type. Pass `knownType` if the type exists but the resource doesn't accept
 * it, as with a strategic merge patch of a custom resource.
 */
export function unsupportedType(knownType?: PatchType): StatusError {
  if (!knownType) return new StatusError(415, 'UnsupportedMediaType', '415: Unsupported Media Type', {});
  const accepted = 'application/json-patch+json, application/merge-patch+json, application/apply-patch+yaml';
  const message = `the body of the request was in an unknown format - accepted media types include: ${accepted}`;
  return new StatusError(415, 'UnsupportedMediaType', message);
}

/** The error for a patch that can't be applied. Only a strategic merge patch gets a specific message. */
export function patchFailure({ message }: PatchError, type: PatchType): StatusError {
  if (type !== 'application/strategic-merge-patch+json') {
    const general = 'the server rejected our request due to an error in our request';
    return new StatusError(422, 'Invalid', general, {});
  }
  return message.startsWith('invalid') ? badRequest(message) : new StatusError(500, '', message);
}
