import type { Process, Simulation } from '../../sim/simulation.ts';
import { seconds } from '../../sim/time.ts';
import { type KubeObject, objectKey } from '../object.ts';
import { isNotFound, StatusError } from '../status.ts';
import type { ApiClient, Watch } from './client.ts';
import { retryWithBackoff } from './retry.ts';

/** The shortest timeout of a watch. Each watch picks a random timeout, up to twice this long. */
const WATCH_SECONDS_MIN = 300;

type Query = Readonly<Record<string, string>>;

export interface InformerHandlers<T> {
  added?(object: T): void;
  updated?(before: T, after: T): void;
  deleted?(object: T): void;
}

/**
 * Keeps a local copy of a collection up to date: it lists the objects, and then watches them.
 * It calls its handlers for every change. Handlers must return without waiting for anything.
 * When the watch ends, the informer resumes from the last resourceVersion. After a 410 (Gone), it lists again.
 * Source: client-go tools/cache, `Reflector` and `DeltaFIFO`.
 */
export class Informer<T extends KubeObject> {
  readonly #sim: Simulation;
  readonly #client: ApiClient;
  readonly #path: string;
  readonly #query: Query;
  readonly #handlers: InformerHandlers<T>[] = [];
  readonly #store = new Map<string, T>();
  #watch: Watch<T> | undefined;
  #connecting: Process | undefined;
  /** Counts the calls of `stop`, so that an old watch loop can tell that it should end. */
  #stops = 0;

  constructor(sim: Simulation, client: ApiClient, path: string, query: Query = {}) {
    this.#sim = sim;
    this.#client = client;
    this.#path = path;
    this.#query = query;
  }

  /** The informer's objects by `namespace/name`, in the order in which they first appeared. */
  get store(): ReadonlyMap<string, T> {
    return this.#store;
  }

  handle(handlers: InformerHandlers<T>): this {
    this.#handlers.push(handlers);
    return this;
  }

  /**
   * Lists the collection, and then watches it in the background. If the API server rejects a request, the informer
   * keeps retrying. Call `synced` to wait for the first successful list.
   */
  async start(): Promise<void> {
    try {
      await this.#connect();
    } catch (error) {
      if (!(error instanceof StatusError)) throw error;
      this.#connecting = this.#sim.spawn(`informer ${this.#path}`, async () => {
        // Clear the inherited `sim.cause`, which may turn tracing off, so that the retries are traced.
        this.#sim.cause = undefined;
        await retryWithBackoff(this.#sim, this.#client.userAgent, () => this.#connect());
      });
    }
  }

  /** Waits until the first list has arrived. Call `start` first. */
  async synced(): Promise<void> {
    if (this.#connecting) await this.#sim.join(this.#connecting);
  }

  async #connect(): Promise<void> {
    const stops = this.#stops;
    let resourceVersion: string;
    try {
      resourceVersion = await this.#list();
    } catch (error) {
      // If the server doesn't know this kind, treat the kind as having no objects.
      if (isNotFound(error)) return;
      throw error;
    }
    this.#watch = await this.#open(resourceVersion);
    this.#watch.events.spawnReceiver(`informer ${this.#path}`, async () => {
      while (stops === this.#stops) {
        const since = this.#sim.now;
        resourceVersion = await this.#follow(resourceVersion);
        if (stops !== this.#stops) return;
        const hasFailed = resourceVersion === '' || this.#sim.now - since < seconds(1);
        if (hasFailed) await this.#sim.sleep('1s');
        else this.#sim.cause = undefined;
        try {
          if (resourceVersion === '') resourceVersion = await this.#list();
          this.#watch = await this.#open(resourceVersion);
        } catch (error) {
          if (!(error instanceof StatusError)) throw error;
          if (error.status.code === 410) resourceVersion = '';
        }
      }
    });
  }

  /** Stops watching, and returns whether a watch was open. The informer keeps its objects and can be started again. */
  stop(): boolean {
    const watch = this.#watch;
    this.#watch = undefined;
    if (watch) this.#stops++;
    watch?.stop();
    return watch !== undefined;
  }

  #open(resourceVersion: string): Promise<Watch<T>> {
    const random = this.#sim.random(`${this.#client.userAgent} ${this.#path}`);
    return this.#client.watch<T>(this.#path, {
      ...this.#query,
      resourceVersion,
      allowWatchBookmarks: 'true',
      timeoutSeconds: String(WATCH_SECONDS_MIN + random.below(WATCH_SECONDS_MIN)),
    });
  }

  async #list(): Promise<string> {
    const list = await this.#client.list<T>(this.#path, this.#query);
    const listed = new Set<string>();
    for (const object of list.items) {
      listed.add(objectKey(object));
      this.#upsert(object);
    }
    for (const [key, object] of this.#store) if (!listed.has(key)) this.#remove(key, object);
    return list.metadata.resourceVersion ?? '';
  }

  /** Applies events until the watch ends. Returns the resourceVersion to resume from, or '' to relist. */
  async #follow(from: string): Promise<string> {
    let resourceVersion = from;
    for (;;) {
      const event = await this.#watch?.events.receive();
      if (!event) return resourceVersion;
      if (event.type === 'ERROR') return '';
      resourceVersion = event.object.metadata.resourceVersion ?? resourceVersion;
      if (event.type === 'ADDED' || event.type === 'MODIFIED') this.#upsert(event.object);
      if (event.type === 'DELETED') this.#remove(objectKey(event.object), event.object);
    }
  }

  #upsert(object: T): void {
    const key = objectKey(object);
    const before = this.#store.get(key);
    if (before && before.metadata.resourceVersion === object.metadata.resourceVersion) return;
    this.#store.set(key, object);
    for (const handler of this.#handlers) {
      if (before) handler.updated?.(before, object);
      else handler.added?.(object);
    }
  }

  #remove(key: string, object: T): void {
    if (!this.#store.delete(key)) return;
    for (const handler of this.#handlers) handler.deleted?.(object);
  }
}
