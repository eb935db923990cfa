/**
 * A copy of one collection on a real API server, kept current by list and watch. Unlike the engine's Informer, it runs
 * outside a simulation, lists in pages, and survives network errors. Source: client-go tools/cache, `Reflector`.
 */
import { createInterface } from 'node:readline';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  deepFreeze,
  type KubeList,
  type KubeObject,
  objectKey,
  withoutManagedFields,
} from '@one-pod/simulator/api/object.ts';
import { RequestError } from '../server/body.ts';
import { log } from '../service/log.ts';
import type { Connection } from './connection.ts';

export interface Collection<T> {
  readonly path: string;
  readonly query?: Readonly<Record<string, string>>;
  changed?(before: T | undefined, after: T | undefined): void;
}

const PAGE_SIZE = '500';
const WATCH_SECONDS = '300';
const RETRY_MS = { first: 100, max: 10_000 };

export class Reflector<T extends KubeObject> {
  /** The objects, keyed by `namespace/name`. */
  readonly store = new Map<string, T>();
  /** The last error while the API server can't be watched, which means that the copy may be out of date. */
  error: string | undefined;
  readonly #connection: Connection;
  readonly #collection: Collection<T>;
  /** The version to resume watching from, or undefined if the collection has to be listed first. */
  #resourceVersion: string | undefined;

  constructor(connection: Connection, collection: Collection<T>) {
    this.#connection = connection;
    this.#collection = collection;
  }

  /** Resolves after the first list, and rejects if that fails. Later errors are logged and retried. */
  async start(): Promise<void> {
    await this.#list();
    void this.#watchForever();
  }

  async #watchForever(): Promise<never> {
    for (let delay = RETRY_MS.first; ; await sleep(delay)) {
      try {
        await this.#watch(this.#resourceVersion ?? (await this.#list()));
        delay = RETRY_MS.first;
      } catch (error) {
        // After a network error, the watch can continue. After an answer such as 410 Gone, it can't.
        if (error instanceof RequestError) this.#resourceVersion = undefined;
        delay = this.error ? Math.min(2 * delay, RETRY_MS.max) : RETRY_MS.first;
        this.error = String(error);
        log('warn', 'watch failed, trying again', { path: this.#collection.path, error: this.error });
      }
    }
  }

  async #list(): Promise<string> {
    const { path, query } = this.#collection;
    const gone = new Set(this.store.keys());
    let page: KubeList<T> | undefined;
    do {
      const next = page?.metadata.continue;
      const response = await this.#connection.get(path, {
        ...query,
        limit: PAGE_SIZE,
        ...(next && { continue: next }),
      });
      page = (await json(response)) as KubeList<T>;
      const type = { kind: page.kind.replace(/List$/, ''), apiVersion: page.apiVersion };
      for (const object of page.items) {
        gone.delete(objectKey(object));
        this.#set(objectKey(object), { ...type, ...object });
      }
    } while (page.metadata.continue);
    for (const key of gone) this.#set(key, undefined);
    this.#resourceVersion = page.metadata.resourceVersion ?? '';
    return this.#resourceVersion;
  }

  async #watch(resourceVersion: string): Promise<void> {
    const { path, query } = this.#collection;
    const watch = {
      watch: 'true',
      allowWatchBookmarks: 'true',
      timeoutSeconds: WATCH_SECONDS,
      resourceVersion,
    };
    const response = await this.#connection.get(path, { ...query, ...watch });
    this.error = undefined;
    try {
      for await (const line of createInterface(response)) {
        const { type, object } = JSON.parse(line);
        if (type === 'ERROR') throw new RequestError(object.code, object.message);
        if (type !== 'BOOKMARK') this.#set(objectKey(object), type === 'DELETED' ? undefined : object);
        this.#resourceVersion = object.metadata.resourceVersion;
      }
    } finally {
      response.destroy();
    }
  }

  #set(key: string, object: T | undefined): void {
    const before = this.store.get(key);
    // Strip `managedFields` to save memory. kube-scheduler does the same with its Pods.
    const after = object && deepFreeze(withoutManagedFields(object));
    if (after) this.store.set(key, after);
    else this.store.delete(key);
    this.#collection.changed?.(before, after);
  }
}
