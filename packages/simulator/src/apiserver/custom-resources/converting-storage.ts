/**
 * Storage for one version of a custom resource whose definition has a conversion webhook. It converts between
 * that version, which request handlers use, and the storage version in etcd.
 * Source: k8s.io/apiextensions-apiserver/pkg/apiserver/customresource_handler.go `getOrCreateServingInfoFor`.
 */

import type { CustomResourceDefinition } from '../../api/generated/apiextensions-v1.ts';
import { groupVersion } from '../../api/group-version.ts';
import { type DeepReadonly, deepFreeze, type KubeObject, type WatchEvent } from '../../api/object.ts';
import { Channel } from '../../sim/channel.ts';
import type { RequestStorage, Server } from '../request/request-context.ts';
import { toStatus } from '../responses.ts';
import type { StoredResource } from '../storage/stored-resource.ts';
import type { WatchCache } from '../watch-cache.ts';
import { pruneAndDefault, prunedCopy, storageVersion } from './versions.ts';

export function convertingStorage(
  server: Server,
  definition: DeepReadonly<CustomResourceDefinition>,
  resource: StoredResource,
): RequestStorage {
  const { sim, storage } = server;
  const served = groupVersion(resource);
  /** Caches conversions, like a real server's watch cache, so the webhook sees each stored object once. */
  const conversionCache = new WeakMap<KubeObject, KubeObject>();

  async function convert(objects: readonly KubeObject[], apiVersion: string): Promise<KubeObject[]> {
    const others = objects.filter((object) => object.apiVersion !== apiVersion);
    if (others.length === 0) return [...objects];
    const { convertByWebhook } = await sim.load(() => import('./conversion-webhook.ts'));
    const converted = await convertByWebhook(server, definition, others, apiVersion);
    const results = new Map(
      others.map((object, i) => [object, prunedCopy(converted[i] as KubeObject, definition)]),
    );
    return objects.map((object) => results.get(object) ?? object);
  }

  async function readAll(stored: readonly KubeObject[]): Promise<KubeObject[]> {
    const missing = stored.filter((object) => !conversionCache.has(object));
    const defaulted = missing.map((object) => pruneAndDefault(object, definition));
    const converted = await convert(defaulted, served);
    for (const [i, object] of missing.entries())
      conversionCache.set(object, copyOwnership(object, converted[i] as KubeObject));
    return stored.map((object) => conversionCache.get(object) as KubeObject);
  }

  const read = async (stored: KubeObject): Promise<KubeObject> => (await readAll([stored]))[0] as KubeObject;

  async function toStore(object: KubeObject): Promise<KubeObject> {
    const [converted] = await convert([object], storageVersion(definition));
    return copyOwnership(object, converted as KubeObject);
  }

  function copyOwnership(original: KubeObject, converted: KubeObject): KubeObject {
    storage.setOwnership(converted, storage.ownership(original));
    return deepFreeze(converted);
  }

  /**
   * Opens a watch that converts each event's object, and ends with an error if a conversion fails. Selectors
   * are matched against the stored version.
   */
  const watch: WatchCache['watch'] = (options, start) => {
    const stored = new Channel<WatchEvent>(sim, `changes of ${definition.metadata.name}`);
    const stop = storage
      .cache(resource)
      .watch({ ...options, present: (object) => object, view: '', events: stored }, start);
    sim.spawn(`convert ${definition.metadata.name}`, async () => {
      try {
        for (let event = await stored.receive(); event; event = await stored.receive()) {
          const isChange = event.type !== 'BOOKMARK' && event.type !== 'ERROR';
          options.events.send(
            isChange ? { ...event, object: options.present(await read(event.object)) } : event,
          );
        }
      } catch (error) {
        options.events.send({ type: 'ERROR', object: toStatus(error) as unknown as KubeObject });
      }
      stop();
      options.events.close();
    });
    return () => {
      stop();
      stored.close();
    };
  };

  return {
    get: async (...args) => read(await storage.get(...args)),
    async list(...args) {
      const page = await storage.list(...args);
      return { ...page, objects: await readAll(page.objects) };
    },
    create: async (_, object, options) =>
      read(await storage.create(resource, await toStore(object), options)),
    async update(_, namespace, name, change, options) {
      const changeStored = async (stored: KubeObject): Promise<KubeObject> => {
        const current = await read(stored);
        const changed = await change(current);
        return changed === current ? stored : toStore(changed);
      };
      return read(await storage.update(resource, namespace, name, changeStored, options));
    },
    delete: async (...args) => read(await storage.delete(...args)),
    cache: () => ({ watch }),
  };
}
