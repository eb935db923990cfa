/**
 * The informers that controllers share. Each one watches and caches a collection, such as `/api/v1/pods`.
 * Source: client-go informers, `SharedInformerFactory`.
 */
import { ApiClient } from '../api/client/client.ts';
import { Informer, type InformerHandlers } from '../api/client/informer.ts';
import type { KubeList, KubeObject } from '../api/object.ts';
import type { Process, Simulation } from '../sim/simulation.ts';

export class SharedInformers {
  readonly #sim: Simulation;
  readonly #client: ApiClient;
  readonly #informers = new Map<string, Informer<KubeObject>>();
  readonly #started = new Map<Informer<KubeObject>, Process>();

  constructor(sim: Simulation, client: ApiClient) {
    this.#sim = sim;
    this.#client = new TypedListClient(client.transport, client.userAgent);
  }

  /** Returns the cache of a collection, by `namespace/name`. `handlers.added` is also called for existing objects. */
  watch<T extends KubeObject>(path: string, handlers: InformerHandlers<T> = {}): ReadonlyMap<string, T> {
    let informer = this.#informers.get(path) as Informer<T> | undefined;
    if (!informer) {
      informer = new Informer<T>(this.#sim, this.#client, path);
      this.#informers.set(path, informer as unknown as Informer<KubeObject>);
    }
    informer.handle(handlers);
    for (const object of informer.store.values()) handlers.added?.(object);
    return informer.store;
  }

  /** Starts the new informers, and waits until all caches are filled. */
  async start(): Promise<void> {
    for (const [path, informer] of this.#informers) {
      if (this.#started.has(informer)) continue;
      const start = this.#sim.spawn(`kube-controller-manager ${path}`, async () => {
        await informer.start();
        await informer.synced();
      });
      this.#started.set(informer, start);
    }
    for (const process of [...this.#started.values()]) await this.#sim.join(process);
  }
}

/** A client that adds `apiVersion` and `kind` to the items of a list. The API server leaves them out. */
class TypedListClient extends ApiClient {
  override async list<T extends KubeObject>(
    path: string,
    query?: Readonly<Record<string, string>>,
  ): Promise<KubeList<T>> {
    const list = await super.list<T>(path, query);
    const type = { apiVersion: list.apiVersion, kind: list.kind.replace(/List$/, '') };
    return { ...list, items: list.items.map((item) => ({ ...type, ...item })) };
  }
}
