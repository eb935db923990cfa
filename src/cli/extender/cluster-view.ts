/**
 * The extender's own view of the cluster. kube-scheduler doesn't tell an extender which Pods are on a node, so the
 * extender watches them, and keeps them in the same cache as the book's scheduler.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { objectKey } from '@one-pod/simulator/api/object.ts';
import { SchedulerCache } from '@one-pod/simulator/internal/scheduler/cache/cache.ts';
import {
  UNFINISHED,
  watchedResources,
} from '@one-pod/simulator/internal/scheduler/cache/watched-resources.ts';
import type { KubeObject, ListedResource, Node, NodeInfo, Pod, ReadonlyPod } from '#engine';
import { RequestError } from '../server/body.ts';
import { log } from '../service/log.ts';
import { UserError } from '../user-error.ts';
import type { Connection } from './connection.ts';
import { type Collection, Reflector } from './reflector.ts';

/** How long to wait for our watches to see an object that kube-scheduler already knows. */
const WATCH_LAG_MS = 100;
/** How long to wait for the previous Pod to be bound before handling the next one. */
const BINDING_MS = 1_000;
/** How long to wait for a broken watch to resume before failing a request. */
const RECONNECT_MS = 1_000;
const POLL_MS = 2;

/** The fields of a NodeInfo that depend on the node's Pods. */
const POD_FIELDS: readonly (keyof NodeInfo)[] = [
  'pods',
  'podInfos',
  'podsWithAffinity',
  'podsWithRequiredAntiAffinity',
  'requested',
  'nonZeroRequested',
];

export class ClusterView {
  readonly cache = new SchedulerCache();
  /** The connection to the API server, or undefined if there's no cluster to watch. */
  connection: Connection | undefined;
  readonly #reflectors = new Map<ListedResource, Pick<Reflector<KubeObject>, 'store' | 'error'>>();
  /** The error for each resource that our user may not list. */
  readonly #forbidden = new Map<ListedResource, string>();
  readonly #nominated = new Map<string, readonly ReadonlyPod[]>();
  /** The names of the cached nodes that came from the last request. It's undefined before the first request. */
  #requestNodes: readonly string[] | undefined;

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

  /**
   * Updates the cache's snapshot for a request. Throws a UserError if the nodes or the Pods may be out of date.
   * @param nodes the request's Node objects, which stand in for the nodes that the cluster doesn't have
   */
  async updateSnapshot(nodeNames: readonly string[], nodes: readonly Node[] | undefined): Promise<void> {
    if (!this.connection && !nodes) throwNoKubeconfig('look up nodes by name');
    const isWatched = (name = ''): boolean => this.#reflectors.get('nodes')?.store.has(name) ?? false;
    const required = ['nodes', 'pods'] as const;
    await this.#waitUntil(() => required.every((each) => !this.#reflectors.get(each)?.error), RECONNECT_MS);
    // The scheduler may see a new node before we do.
    await this.#waitUntil(() => nodeNames.every((name) => isWatched(name)), WATCH_LAG_MS);
    for (const resource of required) this.#checkWatch(resource);
    const missing = nodes?.filter(({ metadata }) => !isWatched(metadata.name)) ?? [];
    checkNodes(missing);
    for (const name of this.#requestNodes ?? []) if (!isWatched(name)) this.cache.removeNode(name);
    for (const node of missing) this.cache.addNode(node);
    this.#requestNodes = missing.map(({ metadata }) => metadata.name ?? '');
    const { list } = this.cache.updateSnapshot();
    if (!this.connection) list.forEach(hidePods);
  }

  get upToDate(): boolean {
    return [...this.#reflectors.values()].every(({ error }) => !error);
  }

  /**
   * Returns the watched objects of a resource. Throws a UserError if we can't watch the resource, so that a
   * plugin doesn't mistake it for empty or up to date.
   */
  store(resource: ListedResource): ReadonlyMap<string, KubeObject> | undefined {
    // A plugin's factory runs before any request or watch. As in kube-scheduler, it sees no objects.
    if (!this.connection && this.#requestNodes) throwNoKubeconfig(`see the cluster's ${resource}`);
    if (this.#forbidden.has(resource)) throw new UserError(this.#forbidden.get(resource));
    this.#checkWatch(resource);
    return this.#reflectors.get(resource)?.store;
  }

  #checkWatch(resource: ListedResource): void {
    const error = this.#reflectors.get(resource)?.error;
    if (error)
      throw new UserError(`The extender can't watch ${resource} at ${this.connection?.server}: ${error}`);
  }

  readonly nominatedPods = (nodeName: string): readonly ReadonlyPod[] => this.#nominated.get(nodeName) ?? [];

  /**
   * Waits briefly until the Pod is bound or nominated to a node. kube-scheduler starts on the next Pod while
   * it's still binding this one, and plugins expect to see this one on its node, as they do in the book.
   */
  async waitUntilPlaced(pod: ReadonlyPod): Promise<void> {
    const stored = (): Pod | undefined => {
      const current = this.#reflectors.get('pods')?.store.get(objectKey(pod)) as Pod | undefined;
      return current?.metadata.uid === pod.metadata.uid ? current : undefined;
    };
    const isWaiting = (current?: Pod): boolean =>
      !!current && !current.spec.nodeName && !nominatedNodeOf(current);
    await this.#waitUntil(() => stored() !== undefined, WATCH_LAG_MS);
    await this.#waitUntil(() => !isWaiting(stored()), BINDING_MS);
  }

  async #waitUntil(condition: () => boolean, ms: number): Promise<void> {
    const deadline = performance.now() + ms;
    while (this.connection && !condition() && performance.now() < deadline) await sleep(POLL_MS);
  }

  readonly #nodeChanged = (before: Node | undefined, after: Node | undefined): void => {
    if (after) this.cache.updateNode(after);
    else this.cache.removeNode(before?.metadata.name ?? '');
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
  };
}

function throwNoKubeconfig(action: string): never {
  throw new UserError(`The extender has no kubeconfig, so it can't ${action}. Add --kubeconfig.`);
}

/** Makes it an error to read a node's Pods, so that a plugin doesn't mistake the node for empty. */
function hidePods(node: NodeInfo): void {
  for (const field of POD_FIELDS)
    Object.defineProperty(node, field, { get: () => throwNoKubeconfig('see the Pods on a node') });
}

/** Throws a RequestError for a malformed node, which would leave the real cache half updated. */
function checkNodes(nodes: readonly Node[]): void {
  try {
    const scratchCache = new SchedulerCache();
    for (const node of nodes) scratchCache.addNode(node);
  } catch (error) {
    throw new RequestError(400, `One of the nodes isn't valid: ${(error as Error).message}`);
  }
}

const nominatedNodeOf = (pod: Pod | undefined): string | undefined =>
  pod?.spec.nodeName ? undefined : pod?.status?.nominatedNodeName;
