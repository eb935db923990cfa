import { discovery, resources } from './discovery.ts';
import type { KubeObject } from './objects.ts';
import { patched } from './patch.ts';
import { isWatch, list, watch } from './queries.ts';
import { Registry } from './registry.ts';
import type { ReplicaSet } from './replica-set.ts';
import { json, Status, unsupported } from './status.ts';
import type { Store } from './store.ts';
import { columnsByKind, type List, tableOf } from './tables.ts';
import { ignoredIn } from './validation.ts';
import { type Preconditions, Writes } from './writes.ts';

export type Server = (request: Request) => Promise<Response>;
type Body = KubeObject & {
  target?: { name: string };
  preconditions?: Preconditions;
};

const PREFIX =
  /^\/(api|apis\/apps)\/v1\/(namespaces\/default\/)?/;
const JSON_TYPES =
  /^application\/((strategic-)?merge-patch\+)?json(;|$)/;
const THREE_KINDS =
  'It only has Pods, Nodes and ReplicaSets, and one namespace';

export function apiServer(
  store: Store,
  {
    columns = columnsByKind,
    registry = new Registry(store),
    writes = new Writes(registry),
  } = {},
): Server {
  // This never awaits, so no other request can write between
  // its read of an object and its write.
  function route(request: Request, text: string): Response {
    const { method, headers, url } = request;
    const { pathname, searchParams: params } = new URL(url);
    // An empty schema tells kubectl to check nothing.
    if (pathname === '/openapi/v2') return new Response('');
    if (discovery[pathname]) return json(discovery[pathname]);

    const path = pathname.replace(PREFIX, '');
    const [plural, name, part] = path.split('/');
    const resource =
      resources.find((each) => each.name === plural) ??
      unsupported(`${pathname}. ${THREE_KINDS}`);
    const body = bodyOf(request, text);
    const key = `${plural}/${name}`;
    const show = (found: KubeObject | List): object =>
      headers.get('Accept')?.includes('as=Table')
        ? tableOf(found, columns[resource.kind])
        : found;
    const patch = (changes: object): KubeObject => {
      const type = headers.get('Content-Type') ?? '';
      const old = structuredClone(registry.get(key));
      const sent = patched(
        old,
        changes,
        /strategic/.test(type),
      );
      return writes.replace(resource, key, sent);
    };

    const query = { ...resource, params };
    // `pods` is a collection, and `pods/nginx` is an object.
    // `pods/nginx/status` is a part of it: `pods/status`.
    let target = name ? 'object' : 'collection';
    if (part) target = `${plural}/${part}`;
    if (method === 'PUT')
      writes.checkPreconditions(key, {
        uid: body.metadata?.uid,
      });
    switch (`${method} ${target}`) {
      case 'GET collection':
        return isWatch(params)
          ? watch(store, query, show)
          : json(show(list(store, query)));
      case 'GET object':
        return json(show(registry.get(key)));
      case 'POST collection':
        return written(writes.create(resource, body), 201);
      case 'PUT object':
        return written(writes.replace(resource, key, body));
      case 'PATCH object':
        return written(patch(body));
      case 'DELETE object':
        writes.checkPreconditions(key, body.preconditions);
        return json(registry.delete(key));
      case 'PUT pods/status':
      case 'PUT nodes/status':
      case 'PUT replicasets/status':
        return json(writes.replaceStatus(key, body));
      case 'POST pods/binding':
        writes.checkPreconditions(key, body.metadata);
        return json(registry.bind(key, body.target?.name), 201);
      case 'GET replicasets/scale':
        return json(scaleOf(registry.get(key)));
      case 'PATCH replicasets/scale':
        return json(scaleOf(patch({ spec: body.spec })));
    }
    return unsupported(`${method} ${pathname}`);
  }

  return async (request) => {
    try {
      return route(request, await request.text());
    } catch (error) {
      if (error instanceof Status) return error.toResponse();
      throw error;
    }
  };
}

/** kubectl prints the Warning header. */
function written(object: KubeObject, code = 200): Response {
  const response = json(object, code);
  const ignored = ignoredIn(object).join(', ');
  const warning = `299 - "our kubelet ignores ${ignored}"`;
  if (ignored) response.headers.set('Warning', warning);
  return response;
}

function scaleOf(set: KubeObject): object {
  const { metadata, spec } = set as ReplicaSet;
  const type = { apiVersion: 'autoscaling/v1', kind: 'Scale' };
  return {
    ...type,
    metadata,
    spec: { replicas: spec.replicas },
  };
}

function bodyOf(request: Request, text: string): Body {
  const type = request.headers.get('Content-Type') ?? '';
  if (type.includes('apply-patch'))
    unsupported('server-side apply. Add --server-side=false');
  if (text && !JSON_TYPES.test(type)) unsupported(type);
  let body: Body;
  try {
    body = { ...JSON.parse(text || '{}') };
  } catch {
    throw new Status('BadRequest', "the body isn't JSON");
  }
  if ('dryRun' in body || request.url.includes('dryRun='))
    unsupported('dry runs');
  return body;
}
