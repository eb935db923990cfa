/**
 * The extender's own view of the cluster. kube-scheduler doesn't tell an extender which Pods are on a node, so the
 * extender watches them, and keeps them in the same cache as the book's scheduler.
 */
import { EventEmitter, once } from 'node:events';
import { objectKey } from '@one-pod/simulator/api/object.ts';
import { SchedulerCache } from '@one-pod/simulator/internal/scheduler/cache/cache.ts';
import {
  UNFINISHED,
  watchedResources,
} from '@one-pod/simulator/internal/scheduler/cache/watched-resources.ts';
import type { KubeObject, ListedResource, Node, Pod, ReadonlyPod } from '#engine';
import { RequestError } from '../server/body.ts';
import { log } from '../service/log.ts';
import { UserError } from '../user-error.ts';
import type { Connection } from './connection.ts';
import { type Collection, Reflector } from './reflector.ts';

/** How long to wait for our watches to see an object that kube-scheduler already knows. */
const WATCH_LAG_MS = 100;
/** How long to wait for the previous Pod to be bound before handling the next one. */
const BINDING_MS = 1_000;

export class ClusterView {
  readonly cache = new SchedulerCache();
  /** The connection to the API server, or undefined if there's no cluster to watch. */
  connection: Connection | undefined;
  readonly #reflectors = new Map<ListedResource, Pick<Reflector<KubeObject>, 'store' | 'connected'>>();
  /** The error for each resource that our user may not list. */
  readonly #forbidden = new Map<ListedResource, string>();
  readonly #nominated = new Map<string, readonly ReadonlyPod[]>();
  readonly #changes = new EventEmitter();

  /** Starts watching every resource that a plugin can look up. Only nodes and Pods have to be readable. */
  async watch(connection: Connection): Promise<void> {
    this.connection = connection;
    const start = async <T extends KubeObject>(
      resource: ListedResource,
      collection: Collection<T>,
    ): Promise<void> => {
      const reflector = new Reflector(connection, collection);
      this.#reflectors.set(resource, reflector);
      await reflector.start().catch((error: Error) => {
        const message = `Couldn't list ${resource} at ${connection.server}: ${error.message || String(error)}`;
        const status = !collection.changed && error instanceof RequestError && error.status;
        if (status === 403) this.#forbidden.set(resource, message);
        // Ignore a 404, because an older cluster lacks some of the optional resources.
        else if (status !== 404) throw new UserError(message);
      });
    };
    // Nodes come first, because the cache looks through all Pods for each new node.
    await start<Node>('nodes', { path: '/api/v1/nodes', changed: this.#nodeChanged });
    await start<Pod>('pods', {
      path: '/api/v1/pods',
      query: { fieldSelector: UNFINISHED },
      changed: this.#podChanged,
    });
    await Promise.all(
      watchedResources.map(({ resource, root }) => start(resource, { path: `${root}/${resource}` })),
    );
    if (this.#forbidden.size > 0)
      log('warn', 'your plugins may not look up these resources', {
        resources: [...this.#forbidden.keys()].sort().join(', '),
      });
  }

  /** Replaces the cached nodes with the ones from a request. Used when there's no cluster to watch. */
  replaceNodes(nodes: readonly Node[]): void {
    try {
      // Try a scratch cache first, because a malformed node would leave the real cache half updated.
      const scratchCache = new SchedulerCache();
      for (const node of nodes) scratchCache.addNode(node);
    } catch (error) {
      throw new RequestError(400, `One of the nodes isn't valid: ${(error as Error).message}`);
    }
    for (const name of this.cache.updateSnapshot().names) this.cache.removeNode(name);
    for (const node of nodes) this.cache.addNode(node);
  }

  get upToDate(): boolean {
    return [...this.#reflectors.values()].every(({ connected }) => connected);
  }

  /**
   * Returns the watched objects of a resource. Throws a UserError if we may not list the resource, so that a
   * plugin doesn't mistake it for empty.
   */
  store(resource: ListedResource): ReadonlyMap<string, KubeObject> | undefined {
    if (this.#forbidden.has(resource)) throw new UserError(this.#forbidden.get(resource));
    return this.#reflectors.get(resource)?.store;
  }

  readonly nominatedPods = (nodeName: string): readonly ReadonlyPod[] => this.#nominated.get(nodeName) ?? [];

  /**
   * Waits briefly until the Pod is bound or nominated to a node. kube-scheduler starts on the next Pod while
   * it's still binding this one, and plugins expect to see this one on its node, as they do in the book.
   */
  async waitUntilPlaced(pod: ReadonlyPod): Promise<void> {
    const stored = (): Pod | undefined => {
      const current = this.store('pods')?.get(objectKey(pod)) as Pod | undefined;
      return current?.metadata.uid === pod.metadata.uid ? current : undefined;
    };
    const isWaiting = (current?: Pod): boolean =>
      !!current && !current.spec.nodeName && !nominatedNodeOf(current);
    await this.#waitUntil(() => stored() !== undefined, WATCH_LAG_MS);
    await this.#waitUntil(() => !isWaiting(stored()), BINDING_MS);
  }

  /** Waits briefly until our watch has all these nodes. The scheduler may see a new node before we do. */
  waitForNodes(nodeNames: readonly string[]): Promise<void> {
    const nodes = this.store('nodes');
    return this.#waitUntil(() => nodeNames.every((name) => nodes?.has(name)), WATCH_LAG_MS);
  }

  async #waitUntil(condition: () => boolean, ms: number): Promise<void> {
    if (!this.connection || condition()) return;
    const signal = AbortSignal.timeout(ms);
    while (!signal.aborted && !condition()) await once(this.#changes, 'change', { signal }).catch(() => {});
  }

  readonly #nodeChanged = (before: Node | undefined, after: Node | undefined): void => {
    if (after) this.cache.updateNode(after);
    else this.cache.removeNode(before?.metadata.name ?? '');
    this.#changes.emit('change');
  };

  readonly #podChanged = (before: Pod | undefined, after: Pod | undefined): void => {
    if (before) this.cache.removePod(before);
    if (after?.spec.nodeName) this.cache.addPod(after);
    const [was, is] = [nominatedNodeOf(before), nominatedNodeOf(after)];
    if (was)
      this.#nominated.set(
        was,
        this.nominatedPods(was).filter((pod) => pod !== before),
      );
    if (is && after) this.#nominated.set(is, [...this.nominatedPods(is), after]);
    this.#changes.emit('change');
  };
}

const nominatedNodeOf = (pod: Pod | undefined): string | undefined =>
  pod?.spec.nodeName ? undefined : pod?.status?.nominatedNodeName;
