/** Creates, records and restores a cluster's stored objects as plain data. */
import { deepFreeze, type KubeObject } from '../../api/object.ts';
import { createAdmissionChain } from '../../apiserver/admission/chain.ts';
import { ApiServer, type ApiServerOptions } from '../../apiserver/api-server.ts';
import { type ManagedFields, Ownership } from '../../apiserver/managed-fields/ownership.ts';
import { afterWrite } from '../../apiserver/managed-fields/tracking.ts';
import { builtInKinds } from '../../apiserver/resources/built-in-kinds.ts';
import { moreKinds } from '../../apiserver/resources/more-kinds.ts';
import { resources } from '../../apiserver/resources/registry.ts';
import { type Storage, storageKey } from '../../apiserver/storage/storage.ts';
import type { StoredResource } from '../../apiserver/storage/stored-resource.ts';
import { Etcd, type KeyRange, type KeyValue, prefixEnd } from '../../etcd/etcd.ts';
import { Simulation } from '../../sim/simulation.ts';
import { type Micros, rfc3339 } from '../../sim/time.ts';
import { Trace } from '../../trace/trace.ts';
import { initialObjects } from '../initial-objects.ts';
import type { NodeOptions } from '../node-options.ts';

/** One write to etcd. `object` is undefined for a deletion. */
export interface SavedWrite {
  readonly key: string;
  readonly revision: number;
  readonly object?: KubeObject;
  readonly managedFields?: ManagedFields;
}

export interface SavedState {
  readonly revision: number;
  /** The last write of each key that exists. */
  readonly writes: readonly SavedWrite[];
}

export const ALL_KEYS: KeyRange = { key: '/registry/', rangeEnd: prefixEnd('/registry/') };

/** Converts a write to plain data. Computing its managedFields lets the API server forget old versions. */
export function toSavedWrite({ key, value, modRevision }: KeyValue, storage: Storage): SavedWrite {
  const object = value as KubeObject | undefined;
  const managedFields =
    object && storage.ownership(object)?.entries((live, write) => deepFreeze(afterWrite(live, write)));
  return { key, revision: modRevision, ...(object && { object }), ...(managedFields && { managedFields }) };
}

/** The state of a cluster that's created at `now`, including objects that are usually created on demand. */
export function createInitialState(
  nodes: readonly NodeOptions[],
  seed: number,
  now: Micros,
): Promise<SavedState> {
  const sim = new Simulation({ seed });
  const trace = new Trace(sim);
  const etcd = new Etcd(sim, trace);
  const admission = createAdmissionChain();
  const server = new ApiServer({ sim, trace, etcd, admission, aggregatedRoles: true });
  return sim.call('the first objects', async () => {
    server.seed(initialObjects(nodes));
    await server.makeRoles();
    openBuiltInKinds(server);
    const writes = etcd.peekRange(ALL_KEYS).map((kv) => toSavedWrite(kv, server.storage));
    const dated = JSON.stringify(writes).replace(
      /\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d/g,
      rfc3339(now).slice(0, -1),
    );
    return { revision: etcd.revision, writes: JSON.parse(dated) as SavedWrite[] };
  });
}

/**
 * Restores a saved state into a new etcd, and starts an API server on it. Each object keeps its
 * resourceVersion. Must be called in a simulated process.
 */
export async function restoreServer(state: SavedState, options: ApiServerOptions): Promise<ApiServer> {
  const { etcd, trace } = options;
  for (const { key, object, revision } of state.writes.toSorted((a, b) => a.revision - b.revision))
    etcd.load(key, deepFreeze(object), revision);
  // If the last write was a deletion, no key has the newest revision. Write a dummy key to restore it.
  if (etcd.revision < state.revision) etcd.load('compact_rev_key', '', state.revision);
  trace.untraced.length = 0;
  await etcd.compact(etcd.revision);
  const server = new ApiServer(options);
  server.rolesAreMade = true;
  for (const { object, managedFields } of state.writes)
    if (object && managedFields)
      server.storage.setOwnership(object, Ownership.known(deepFreeze(managedFields)));
  await fillCaches(server.storage, [...resources, ...builtInKinds]);
  await fillCaches(server.storage, moreKinds(server).custom());
  return server;
}

/** Loads all built-in kinds. This also starts the API server's own controllers, which may write objects. */
export function openBuiltInKinds(server: ApiServer): void {
  for (const { group, resource, version } of builtInKinds) moreKinds(server).find(group, resource, version);
}

async function fillCaches(storage: Storage, kinds: readonly StoredResource[]): Promise<void> {
  for (const resource of kinds)
    for (const object of (await storage.list(resource, '')).objects) {
      const { namespace = '', name = '' } = object.metadata;
      storage.cache(resource).load(storageKey(resource, namespace, name), object, storage.revision);
    }
}
