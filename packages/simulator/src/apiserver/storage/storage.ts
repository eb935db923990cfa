/**
 * Stores objects in etcd, and handles keys, resourceVersions and optimistic concurrency.
 * Source: k8s.io/apiserver/pkg/storage/etcd3/store.go, pkg/registry/generic/registry/store.go.
 */

import { groupVersion } from '../../api/group-version.ts';
import { deepEqual, deepFreeze, type KubeObject } from '../../api/object.ts';
import { alreadyExists, notFound, StatusError } from '../../api/status.ts';
import type { KeyValue } from '../../api/types/key-value.ts';
import { type Etcd, type EtcdError, prefixEnd } from '../../etcd/etcd.ts';
import type { Simulation } from '../../sim/simulation.ts';
import type { Emit } from '../../trace/trace.ts';
import type { Ownership } from '../managed-fields/ownership.ts';
import { perObject } from '../per-object.ts';
import { WatchCache } from '../watch-cache.ts';
import { metadataInOrder } from './metadata.ts';
import type { StoredResource } from './stored-resource.ts';

export const OPTIMISTIC_LOCK_MESSAGE =
  'the object has been modified; please apply your changes to the latest version and try again';

export interface WriteOptions {
  /** Whether to run every step except the write to etcd. */
  readonly dryRun?: boolean;
  /**
   * Whether an update changes `metadata.managedFields`, which records which client set each field. If so, the
   * update is written even though no values changed.
   */
  changesOwners?(changed: KubeObject, current: KubeObject): Promise<boolean>;
}

export class Storage {
  readonly #sim: Simulation;
  readonly #etcd: Etcd;
  readonly #emit: Emit;
  readonly #caches = new Map<string, WatchCache>();
  readonly #ownership = new WeakMap<object, Ownership>();
  readonly #decoded = new WeakMap<object, { revision: number; object: KubeObject }>();
  #lease = { id: 0, endsSeconds: 0 };

  constructor(sim: Simulation, etcd: Etcd, emit: Emit) {
    this.#sim = sim;
    this.#etcd = etcd;
    this.#emit = emit;
  }

  get revision(): number {
    return this.#etcd.revision;
  }

  get compactedRevision(): number {
    return this.#etcd.compactedRevision;
  }

  cache(resource: StoredResource): WatchCache {
    const prefix = storagePrefix(resource);
    let cache = this.#caches.get(prefix);
    if (!cache) {
      const stored = storedResource(resource);
      cache = new WatchCache({
        sim: this.#sim,
        etcd: this.#etcd,
        emit: this.#emit,
        prefix,
        triggerOf: resource.trigger?.of as ((object: KubeObject) => string) | undefined,
        decode: (kv) => this.#decode(kv),
        bookmark: (revision, end) => ({
          kind: stored.kind,
          apiVersion: groupVersion(stored),
          metadata: {
            resourceVersion: String(revision),
            ...(end && { annotations: { 'k8s.io/initial-events-end': 'true' } }),
          },
        }),
      });
      this.#caches.set(prefix, cache);
    }
    return cache;
  }

  /** Which client owns each field (shown as managedFields). Undefined for the cluster's initial objects. */
  ownership(object: KubeObject): Ownership | undefined {
    return this.#ownership.get(object);
  }

  /** Records which client owns each field (shown as managedFields). Call it before writing to etcd. */
  setOwnership(object: KubeObject, ownership: Ownership | undefined): void {
    if (ownership) this.#ownership.set(object, ownership);
  }

  /** Reads an object from the watch cache. */
  cached(resource: StoredResource, namespace: string, name: string): KubeObject | undefined {
    return this.cache(resource).get(storageKey(resource, namespace, name));
  }

  /** True if the object has been written exactly once, when it was created. */
  isNew(resource: StoredResource, namespace: string, name: string): boolean {
    return this.#etcd.peek(storageKey(resource, namespace, name))?.version === 1;
  }

  /** Lists a namespace's objects from the watch cache. The namespace `''` means all namespaces. */
  cachedList(resource: StoredResource, namespace: string, trigger?: string): KubeObject[] {
    const cache = this.cache(resource);
    return cache.size === 0 ? [] : cache.list(storageKey(resource, namespace, ''), trigger);
  }

  /**
   * Stores one of the cluster's initial objects. It gets etcd's next revision, unless you pass `revision`.
   */
  load(resource: StoredResource, object: KubeObject, revision?: number): void {
    const { namespace = '', name = '' } = object.metadata;
    const key = storageKey(resource, namespace, name);
    const cache = this.cache(resource);
    const kv = this.#etcd.load(key, deepFreeze(object), revision);
    cache.load(key, this.#decode(kv), kv.modRevision);
  }

  /** Reads an object from etcd. `cached` lets the API server's cache answer instead, which may lag behind. */
  async get(
    resource: StoredResource,
    namespace: string,
    name: string,
    cached?: boolean,
  ): Promise<KubeObject> {
    const { kvs } = await this.#etcd.range({ key: storageKey(resource, namespace, name), cached });
    if (!kvs[0]) throw notFound(resource, name);
    return this.#decode(kvs[0]);
  }

  /** Lists one page of objects as they were at `page.revision`. `page.from` says where the page starts. */
  async list(
    resource: StoredResource,
    namespace: string,
    page: { from?: string | undefined; limit?: number; revision?: number; cached?: boolean } = {},
  ): Promise<{ revision: number; count: number; objects: readonly KubeObject[] }> {
    const prefix = storageKey(resource, namespace, '');
    const { from = '', limit = 0, revision = 0, cached } = page;
    const rangeEnd = prefixEnd(prefix);
    const result = await this.#etcd.range({ key: prefix + from, rangeEnd, limit, revision, cached });
    return {
      revision: result.revision,
      count: result.count,
      objects: result.kvs.map((kv) => this.#decode(kv)),
    };
  }

  async create(
    resource: StoredResource,
    object: KubeObject,
    options: WriteOptions = {},
  ): Promise<KubeObject> {
    const { namespace = '', name = '' } = object.metadata;
    const key = storageKey(resource, namespace, name);
    if (options.dryRun) {
      if ((await this.#etcd.range({ key })).kvs[0]) throw this.#nameTaken(resource, object);
      return object;
    }
    const lease = resource.ttlSeconds === undefined ? undefined : await this.#leaseFor(resource.ttlSeconds);
    const answer = await this.#etcd.txn({
      compare: [{ key, target: 'mod', result: '=', value: 0 }],
      success: [{ type: 'put', key, value: deepFreeze(object), ...(lease && { lease }) }],
    });
    if (!answer.succeeded) throw this.#nameTaken(resource, object);
    return this.#decode({ value: object, modRevision: answer.revision });
  }

  /** The error for a new object whose name is taken. It says so if the stored object is being deleted. */
  #nameTaken(resource: StoredResource, { metadata }: KubeObject): StatusError {
    const { namespace = '', name = '', generateName } = metadata;
    const { message, status } = alreadyExists(resource, name);
    const stored = this.#etcd.peek(storageKey(resource, namespace, name));
    const prefix =
      stored && this.#decode(stored).metadata.deletionTimestamp ? 'object is being deleted: ' : '';
    // The real server blames `generateName` even if the client has chosen the name, too.
    const suffix = generateName ? ', the server was not able to generate a unique name for the object' : '';
    const details = { ...status.details, ...(generateName && { retryAfterSeconds: 1 }) };
    return new StatusError(409, 'AlreadyExists', prefix + message + suffix, details);
  }

  /**
   * Updates an object. `change` gets the current object and returns the new version, or the same object to
   * change nothing. If another client writes the object in the meantime, `change` is called again.
   *
   * As in the real server, the first attempt reads the object from the watch cache. If that copy is out of
   * date, the update is retried, so the result is still correct.
   */
  async update(
    resource: StoredResource,
    namespace: string,
    name: string,
    change: (current: KubeObject) => KubeObject | Promise<KubeObject>,
    options: WriteOptions = {},
  ): Promise<KubeObject> {
    const key = storageKey(resource, namespace, name);
    let current = this.cache(resource).get(key);
    let fresh = false;
    for (;;) {
      if (!current) {
        current = await this.get(resource, namespace, name);
        fresh = true;
      }
      let changed: KubeObject;
      try {
        changed = await change(current);
      } catch (error) {
        if (fresh || !(error instanceof StatusError)) throw error;
        const newest: KubeObject = await this.get(resource, namespace, name);
        if (newest.metadata.resourceVersion === current.metadata.resourceVersion) throw error;
        current = newest;
        fresh = true;
        continue;
      }
      const stripped = withoutResourceVersion(changed);
      this.setOwnership(stripped, this.ownership(changed) ?? this.ownership(current));
      const isSame = changed === current || deepEqual(stripped, withoutResourceVersion(current));
      if (isSame && !(await options.changesOwners?.(changed, current))) {
        if (fresh) return current;
        const newest: KubeObject = await this.get(resource, namespace, name);
        if (newest.metadata.resourceVersion === current.metadata.resourceVersion) return current;
        current = newest;
        fresh = true;
        continue;
      }
      if (options.dryRun) return changed;
      const lease = resource.ttlSeconds === undefined ? undefined : await this.#leaseFor(resource.ttlSeconds);
      const answer = await this.#etcd.txn({
        compare: [{ key, target: 'mod', result: '=', value: Number(current.metadata.resourceVersion) }],
        success: [{ type: 'put', key, value: deepFreeze(stripped), ...(lease && { lease }) }],
        failure: [{ type: 'range', key }],
      });
      if (answer.succeeded) return this.#decode({ value: stripped, modRevision: answer.revision });
      const [reread] = answer.responses;
      const kv: KeyValue | undefined = reread?.type === 'range' ? reread.kvs[0] : undefined;
      if (!kv) throw notFound(resource, name);
      current = this.#decode(kv);
      fresh = true;
    }
  }

  /** Removes an object, and returns it with the resourceVersion of the deletion. */
  async delete(
    resource: StoredResource,
    object: KubeObject,
    options: WriteOptions = {},
  ): Promise<KubeObject> {
    const { namespace = '', name = '' } = object.metadata;
    if (options.dryRun) return object;
    const key = storageKey(resource, namespace, name);
    // If the object changed in the meantime, read it again and retry the delete.
    for (let current = object; ; current = await this.get(resource, namespace, name)) {
      const value = Number(current.metadata.resourceVersion);
      const answer = await this.#etcd.txn({
        compare: [{ key, target: 'mod', result: '=', value }],
        success: [{ type: 'delete', key }],
      });
      if (answer.succeeded) return this.#decode({ value: current, modRevision: answer.revision });
    }
  }

  /** Adds the resourceVersion to a value from etcd. The result is frozen, because all callers share it. */
  #decode({ value, modRevision }: { value: unknown; modRevision: number }): KubeObject {
    const cached = this.#decoded.get(value as object);
    if (cached?.revision === modRevision) return cached.object;
    const stored = value as KubeObject;
    const metadata = metadataInOrder(stored.metadata, String(modRevision));
    const object = Object.freeze({ ...stored, metadata: Object.freeze(metadata) });
    this.setOwnership(object, this.ownership(stored));
    this.#decoded.set(stored, { revision: modRevision, object });
    return object;
  }

  /**
   * Returns an etcd lease for an object that expires, such as an Event. etcd deletes the object when the
   * lease ends. Objects that are written at about the same time share a lease.
   * Source: k8s.io/apiserver/pkg/storage/etcd3/lease_manager.go.
   */
  async #leaseFor(ttlSeconds: number): Promise<number> {
    // Extend the lease by 5% of the TTL, up to a minute, so that later writes can reuse it.
    const reuseSeconds = Math.min(60, Math.floor(ttlSeconds / 20));
    const now = this.#sim.now / 1_000_000;
    const usable =
      now + ttlSeconds < this.#lease.endsSeconds &&
      now + ttlSeconds + reuseSeconds >= this.#lease.endsSeconds;
    if (!usable) {
      const id = await this.#etcd.grantLease(ttlSeconds + reuseSeconds);
      this.#lease = { id, endsSeconds: now + ttlSeconds + reuseSeconds };
    }
    return this.#lease.id;
  }
}

/** Strips the resourceVersion, which isn't stored. Each read fills it in from etcd's revision. */
function withoutResourceVersion(object: KubeObject): KubeObject {
  if (object.metadata.resourceVersion === undefined) return object;
  const { resourceVersion: _, ...metadata } = object.metadata;
  return { ...object, metadata };
}

const storedResource = (resource: StoredResource): StoredResource => resource.storedAs?.resource ?? resource;

/** A resource's key prefix in etcd, such as `/registry/pods/`. It's cached for speed. */
export const storagePrefix: (resource: StoredResource) => string = perObject((resource) => {
  const stored = storedResource(resource);
  return `/registry/${stored.storagePrefix ?? stored.resource}/`;
});

/** Builds an etcd key such as `/registry/pods/default/nginx`. With an empty name, it's a key prefix. */
export function storageKey(resource: StoredResource, namespace: string, name: string): string {
  const prefix = storagePrefix(resource);
  return resource.namespaced && namespace ? `${prefix}${namespace}/${name}` : `${prefix}${name}`;
}

/** Converts an error from etcd into the API's error. */
export function etcdError(error: EtcdError): StatusError {
  if (/compacted/.test(error.message)) {
    return new StatusError(410, 'Expired', 'The resourceVersion for the provided list is too old.');
  }
  return new StatusError(500, '', error.message);
}
