/**
 * Works out a request's verb and resource from its method, path and query.
 * Source: k8s.io/apiserver/pkg/endpoints/request/requestinfo.go.
 */
import type { ApiRequest } from '../../api/client/client.ts';
import { memoized } from '../../sim/memoized.ts';
import { parseBooleanParam } from '../decoding/options.ts';

export interface RequestInfo {
  /** Whether the path is under /api/v1/ or /apis/GROUP/VERSION/. If it isn't, only `path` and `verb` apply. */
  readonly isResourceRequest: boolean;
  readonly path: string;
  /** A Kubernetes verb such as `list` or `create`. For non-resource paths, it's the lowercase method. */
  readonly verb: string;
  readonly group: string;
  readonly version: string;
  /** Empty for cluster-scoped resources, and for requests across all namespaces. */
  readonly namespace: string;
  readonly resource: string;
  readonly subresource: string;
  readonly name: string;
  /** The field selector of a list, watch or deletecollection request. It's empty for other verbs. */
  readonly fieldSelector: string;
}

const verbs: Readonly<Record<string, string>> = {
  POST: 'create',
  GET: 'get',
  PUT: 'update',
  PATCH: 'patch',
  DELETE: 'delete',
};
const selectingVerbs = ['list', 'watch', 'deletecollection'];
/** The subresources of a Namespace. Any other word after `/namespaces/NAME/` is a resource. */
const namespaceSubresources = ['status', 'finalize'];

export function requestInfo({ method, path, query = {} }: ApiRequest): RequestInfo {
  const parts = partsOf(path);
  const [apiPrefix = ''] = parts;
  const grouped = apiPrefix === 'apis';
  if (parts.length < (grouped ? 4 : 3) || (!grouped && apiPrefix !== 'api')) return nonResource(method, path);
  const group = grouped ? (parts[1] as string) : '';
  const version = parts[grouped ? 2 : 1] as string;
  let rest = parts.slice(grouped ? 3 : 2);
  let verb = verbs[method] ?? '';
  if (rest[0] === 'watch') {
    verb = 'watch';
    rest = rest.slice(1);
  }
  let namespace = '';
  if (rest[0] === 'namespaces') {
    namespace = rest[1] ?? '';
    if (rest.length > 2 && !namespaceSubresources.includes(rest[2] as string)) rest = rest.slice(2);
  }
  const [resource = '', pathName = '', subresource = ''] = rest;
  let name = pathName;
  if (name === '' && verb === 'get') {
    verb = parseBooleanParam(query.watch) ? 'watch' : 'list';
    // For RBAC, selecting `metadata.name=nginx` counts as asking for nginx by name.
    name = (query.fieldSelector && nameOfSelector(query.fieldSelector)) || '';
  } else if (name === '' && verb === 'delete') {
    verb = 'deletecollection';
  }
  return {
    isResourceRequest: true,
    path,
    verb,
    group,
    version,
    namespace,
    resource,
    subresource,
    name,
    fieldSelector: selectingVerbs.includes(verb) ? (query.fieldSelector ?? '') : '',
  };
}

const partsOf = memoized((path): readonly string[] => {
  const all = path.split('/');
  return all.slice(all.findIndex(Boolean), all.findLastIndex(Boolean) + 1).map(decodePathSegment);
});

const nonResource = (method: string, path: string): RequestInfo => ({
  isResourceRequest: false,
  path,
  verb: method.toLowerCase(),
  group: '',
  version: '',
  namespace: '',
  resource: '',
  subresource: '',
  name: '',
  fieldSelector: '',
});

/** Decodes a path segment: `a%20b` becomes `a b`. A segment with invalid escapes is returned unchanged. */
export function decodePathSegment(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

/** Returns the name that a field selector requires, such as `nginx` for `metadata.name=nginx`. */
function nameOfSelector(selector: string): string | undefined {
  for (const requirement of selector.split(',')) {
    const part = /^metadata\.name==?([^=!]+)$/.exec(requirement);
    if (part) return part[1];
  }
  return undefined;
}
