import { discovery, present } from './for-kubectl.ts';
import type { KubeObject } from './objects.ts';
import { listOrWatch } from './queries.ts';
import { Registry } from './registry.ts';
import { Status, unsupported } from './status.ts';
import type { Store } from './store.ts';

export type Server = (request: Request) => Promise<Response>;
type Body = KubeObject & { target?: { name: string } };

const KINDS = new Map([
  ['pods', 'Pod'],
  ['nodes', 'Node'],
]);
const PREFIX = /^\/api\/v1\/(namespaces\/default\/)?/;

export function apiServer(store: Store): Server {
  const registry = new Registry(store);
  return async (request) => {
    try {
      return route(registry, request, await bodyOf(request));
    } catch (error) {
      if (error instanceof Status) return error.toResponse();
      throw error;
    }
  };
}

/** This has no await, so requests take turns. */
function route(
  registry: Registry,
  request: Request,
  body: Body,
): Response {
  const { pathname } = new URL(request.url);
  const known = discovery[pathname];
  if (known) return Response.json(known);

  const path = pathname.replace(PREFIX, '');
  const [resource = '', name, part] = path.split('/');
  const kind = KINDS.get(resource) ?? unsupported(pathname);
  const key = `${resource}/${name ?? body.metadata?.name}`;
  const target = part ?? (name ? 'one' : 'all');

  switch (`${request.method} ${target}`) {
    case 'GET all':
      return listOrWatch(registry.store, kind, request);
    case 'GET one':
      return Response.json(present(registry.get(key), request));
    case 'POST all':
      return created(registry.create(key, body));
    case 'POST binding':
      return created(registry.bind(key, body.target?.name));
    case 'PUT one':
    case 'PUT status':
      return Response.json(registry.update(key, body));
    case 'DELETE one':
      return Response.json(registry.delete(key));
    default:
      return unsupported(`${request.method} ${pathname}`);
  }
}

function created(object: KubeObject): Response {
  return Response.json(object, { status: 201 });
}

async function bodyOf(request: Request): Promise<Body> {
  const text = await request.text();
  const type = request.headers.get('Content-Type');
  if (text && type !== 'application/json')
    unsupported(`${request.method} with ${type}`);
  const body = JSON.parse(text || '{}');
  if (body.dryRun || request.url.includes('dryRun='))
    unsupported('dry runs');
  return body;
}
