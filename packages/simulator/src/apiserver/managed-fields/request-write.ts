import type { ApiRequest } from '../../api/client/client.ts';
import type { RequestContext } from '../request/request-context.ts';
import type { StoredResource } from '../storage/stored-resource.ts';
import type { Write } from './tracking.ts';

/**
 * Collects the facts needed to compute managedFields: who changed the object, when, and how.
 * `after` is the object that the client asked for, without admission's changes.
 */
export function writeOf(
  { info, request, server }: RequestContext,
  resource: StoredResource,
  { before, after, given }: Pick<Write, 'before' | 'after' | 'given'>,
): Write {
  const { subresource } = info;
  const manager = managerOf(request);
  return { resource, subresource, before, after, given, manager, at: server.sim.now };
}

/** The request's fieldManager. It defaults to the User-Agent up to the first slash, such as `kubectl`. */
const managerOf = ({ query, headers }: ApiRequest): string =>
  query?.fieldManager || ((headers?.['user-agent'] ?? '').split('/', 1)[0] as string);
