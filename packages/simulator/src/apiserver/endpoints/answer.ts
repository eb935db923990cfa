/**
 * Prepares a stored object for a response: converts it to the requested API version, adds managedFields, and
 * formats it as the client asked, such as a Table.
 */
import type { KubeObject } from '../../api/object.ts';
import type { RequestContext } from '../request/request-context.ts';
import type { Resource } from '../resource.ts';
import { convertToFormat, negotiate } from '../responses.ts';
import { toRequestedVersion } from '../storage/stored-resource.ts';

/**
 * Returns a function that formats stored objects for this client. Throws a 406 if the Accept header asks for
 * an unsupported format.
 */
export async function createPresenter(
  context: RequestContext,
  resource: Resource,
): Promise<(stored: KubeObject) => unknown> {
  const { server, request } = context;
  if (request.typed && !request.managedFields && !request.headers?.accept)
    return (stored) => toRequestedVersion(resource, stored);
  const form = await negotiate(request, resource, server.sim);
  const toExternal = await externalView(context, resource);
  return (stored) => convertToFormat(toExternal(stored), form, server.sim.now);
}

/**
 * Returns a function that converts a stored object to the requested API version.
 * By default, cluster components (`request.typed`) get no managedFields, and other clients do.
 */
export async function externalView(
  { server, request }: RequestContext,
  resource: Resource,
): Promise<(stored: KubeObject) => KubeObject> {
  if (!(request.managedFields ?? !request.typed)) return (stored) => toRequestedVersion(resource, stored);
  const { withManagedFields } = await server.sim.load(() => import('../managed-fields/view.ts'));
  return (stored) =>
    withManagedFields(resource, toRequestedVersion(resource, stored), server.storage.ownership(stored));
}
