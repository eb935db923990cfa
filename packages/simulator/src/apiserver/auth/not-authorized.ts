/** The error for a request that isn't allowed. This file loads on demand. */
import { forbidden, StatusError } from '../../api/status.ts';
import type { AuthorizerAttributes } from '../../plugin-api/authorization/authorizer.ts';

const entities: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;' };

/** Builds the 403. Source: k8s.io/apiserver/pkg/endpoints/handlers/responsewriters/errors.go. */
export function notAuthorized(attributes: AuthorizerAttributes, reason: string): StatusError {
  const { isResourceRequest, verb, path, resource, subresource, group, namespace, name, user } = attributes;
  const what = subresource ? `${resource}/${subresource}` : resource;
  const where = namespace ? `in the namespace "${namespace}"` : 'at the cluster scope';
  const cannot = isResourceRequest
    ? `User "${user.name}" cannot ${verb} resource "${what}" in API group "${group}" ${where}`
    : `User "${user.name}" cannot ${verb} path "${path}"`;
  const message = cannot.replace(/[&<>]/g, (character) => entities[character] as string);
  const text = reason ? `${message}: ${reason}` : message;
  return isResourceRequest
    ? forbidden({ group, resource }, name, text)
    : new StatusError(403, 'Forbidden', `forbidden: ${text}`, {});
}
