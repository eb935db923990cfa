/** The `api` that one call of `reconcile` gets: reads from the informers' caches, and writes to the API server. */
import type { ApiClient } from '../../api/client/client.ts';
import { deepCopy, type KubeObject } from '../../api/object.ts';
import { ifFound } from '../../api/status.ts';
import { object, objectWith, optional, options, string } from '../../api/validation/shapes.ts';
import type { ControllerApi } from '../../plugin-api/controllers/controller.ts';
import { controllerRef, isControlledBy } from '../controller-ref.ts';
import { collectionPath, type ServedResource } from '../served-resources.ts';
import { isNamed, type KindFinder } from './kinds.ts';
import type { CacheRead } from './trace-events.ts';

export interface ResourceCache {
  readonly resource: ServedResource;
  readonly objects: ReadonlyMap<string, KubeObject>;
}

export interface ApiWrite {
  /** The `api` method that made the write, such as `create`. */
  readonly method: string;
  readonly kind: string;
  /** The object's path in the API. */
  readonly path: string;
}

export interface ControllerApiOptions {
  readonly client: ApiClient;
  readonly kinds: KindFinder;
  readonly caches: readonly ResourceCache[];
  /** The object that's being reconciled. */
  readonly subject: KubeObject;
  onRead(read: CacheRead): void;
  /** Called after a write has succeeded. */
  onWrite(write: ApiWrite): void;
  /** Queues a write, which runs after this reconcile's earlier writes have finished. */
  send<T>(write: () => Promise<T>): Promise<T>;
}

const MERGE_PATCH = 'application/merge-patch+json';

const newObject = objectWith({ apiVersion: string, kind: string, metadata: object });
const storedObject = objectWith({ apiVersion: string, kind: string, metadata: objectWith({ name: string }) });
const createOptions = optional(
  options({ owner: objectWith({ kind: string, metadata: objectWith({ uid: string }) }) }),
);

export function createControllerApi(parts: ControllerApiOptions): ControllerApi {
  const { client, kinds, caches, subject, onRead, onWrite, send } = parts;
  const defaultNamespace = subject.metadata.namespace ?? 'default';

  function cacheOf(method: string, kind: string): ResourceCache {
    string(kind, `api.${method}: the kind`);
    const cache = caches.find(({ resource }) => isNamed(resource, kind));
    if (cache) return cache;
    const cached = [...new Set(caches.map(({ resource }) => resource.kind))].join(', ');
    throw new Error(
      `api.${method} can't read ${kind}, because the controller only watches ${cached}. Add '${kinds.canonicalKind(kind) ?? kind}' to owns or alsoWatch, and use that name.`,
    );
  }

  function listCached(method: string, kind: string, isWanted: (each: KubeObject) => boolean): KubeObject[] {
    const found = [...cacheOf(method, kind).objects.values()].filter(isWanted);
    onRead({ kind, found: found.length });
    return deepCopy(found);
  }

  async function collectionOf({ apiVersion, kind, metadata }: KubeObject): Promise<string> {
    const resource = await kinds.find(`${kind}.${apiVersion.replace(/\/?[^/]*$/, '')}`);
    if (resource)
      return collectionPath(
        { ...resource, apiVersion },
        resource.namespaced ? (metadata.namespace ?? defaultNamespace) : '',
      );
    const other = await kinds.find(kind);
    throw new Error(
      other
        ? `The apiVersion of a ${kind} is ${other.apiVersion}, not ${apiVersion}.`
        : kinds.describeMissingKind(kind),
    );
  }

  /**
   * Validates and queues a write. The body is copied immediately, because the reader's code may change it
   * while the request is queued.
   */
  function write<Body>(
    method: string,
    target: KubeObject,
    body: Body,
    request: (path: string, body: Body) => Promise<unknown>,
  ): Promise<unknown> {
    (method === 'create' ? newObject : storedObject)(target, `api.${method}: object`);
    const copies = JSON.parse(JSON.stringify({ target, body })) as { target: KubeObject; body: Body };
    const name = method === 'create' ? '' : `/${encodeURIComponent(target.metadata.name ?? '')}`;
    return send(async () => {
      const collection = await collectionOf(copies.target);
      const response = (await request(collection + name, copies.body)) as KubeObject | undefined;
      const { metadata } = response ?? copies.target;
      onWrite({ method, kind: copies.target.kind, path: `${collection}/${metadata.name}` });
      return deepCopy(response);
    });
  }

  return {
    get(kind: string, name: string) {
      const { resource, objects } = cacheOf('get', kind);
      string(name, 'api.get: the name');
      const found = objects.get(
        resource.namespaced && !name.includes('/') ? `${defaultNamespace}/${name}` : name,
      );
      onRead({ kind, name, found: found ? 1 : 0 });
      return deepCopy(found);
    },
    list: (kind: string) => listCached('list', kind, () => true),
    owned: (kind: string) => listCached('owned', kind, (each) => isControlledBy(each, subject)),
    create(created: KubeObject, settings?: { readonly owner?: KubeObject }) {
      newObject(created, 'api.create: object');
      createOptions(settings, 'api.create: options');
      const body = settings?.owner ? withOwner(created, settings.owner) : created;
      return write('create', body, body, (path, copy) => client.create(path, copy));
    },
    update: (changed: KubeObject) =>
      write('update', changed, changed, (path, copy) => client.update(path, copy)),
    patch(target: KubeObject, patch: object) {
      object(patch, 'api.patch: the patch');
      return write('patch', target, patch, (path, copy) => client.patch(path, MERGE_PATCH, copy));
    },
    patchStatus(target: KubeObject, status: object) {
      object(status, 'api.patchStatus: the status');
      return write('patchStatus', target, { status }, (path, copy) =>
        client.patch(`${path}/status`, MERGE_PATCH, copy),
      );
    },
    delete: (target: KubeObject) =>
      write('delete', target, { propagationPolicy: 'Background' }, async (path, copy) => {
        // The reader's code gets no result, whether or not the object existed.
        await ifFound(client.delete(path, copy));
      }),
  } as ControllerApi;
}

/**
 * Returns a copy of `created` that has `owner` as its controller. Source: controller-runtime,
 * `SetControllerReference`.
 */
function withOwner(created: KubeObject, owner: KubeObject): KubeObject {
  const { namespace = owner.metadata.namespace, ownerReferences = [] } = created.metadata;
  if (owner.metadata.namespace && namespace !== owner.metadata.namespace)
    throw new Error(
      `api.create: an object in the namespace ${namespace} can't have an owner in ${owner.metadata.namespace}.`,
    );
  const metadata = { ...created.metadata, ownerReferences: [...ownerReferences, controllerRef(owner)] };
  return { ...created, metadata: { ...metadata, ...(namespace && { namespace }) } };
}
