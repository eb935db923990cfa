/** Formats watch bookmarks for outside clients, such as kubectl. Source: endpoints/handlers/response.go. */
import { groupVersion } from '../../api/group-version.ts';
import type { KubeObject } from '../../api/object.ts';
import { codecFor } from '../decoding/codec-for.ts';
import type { RequestContext } from '../request/request-context.ts';
import type { Resource } from '../resource.ts';
import { convertToFormat, negotiate } from '../responses.ts';

/**
 * Returns a function that gives a bookmark the same API version and format as the watch's other objects. A
 * bookmark is an empty object that only carries a resourceVersion.
 */
export async function bookmarkPrinter(
  { server: { sim }, request }: RequestContext,
  resource: Resource,
): Promise<(object: KubeObject) => KubeObject> {
  const { finished } = await codecFor(undefined, sim);
  const form = await negotiate(request, resource, sim);
  const apiVersion = groupVersion(resource);
  const isTable = request.headers?.accept?.includes('as=Table');
  return (object) => {
    const bookmark = finished({ ...object, kind: resource.kind, apiVersion }, resource);
    return convertToFormat(isTable ? { ...bookmark, items: [] } : bookmark, form, sim.now) as KubeObject;
  };
}
