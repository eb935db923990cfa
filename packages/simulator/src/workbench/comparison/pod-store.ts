/**
 * A fake API server for a scheduler comparison. It lists objects, and lets the scheduler watch, bind and
 * delete Pods.
 */
import type { ApiRequest, ApiResponse, Transport, Watch } from '../../api/client/client.ts';
import type { Pod } from '../../api/generated/core-v1.ts';
import { deepFreeze, type KubeObject, objectKey, type WatchEvent } from '../../api/object.ts';
import { notFound } from '../../api/status.ts';
import { Channel } from '../../sim/channel.ts';
import type { Simulation } from '../../sim/simulation.ts';
import { isFixed, ownerOf } from '../export/owners.ts';

const ok = (body: unknown): ApiResponse => ({ status: 200, headers: {}, body });

const statusOf = ({ status: { qosClass } = {} }: Pod): Pod['status'] => ({
  phase: 'Pending',
  ...(qosClass && { qosClass }),
});

/**
 * A Pod is in a preemption loop if it's preempted this many times while no Pod is bound for the first time.
 */
const PREEMPTIONS_MAX = 10;

export class PodStore implements Transport {
  readonly pods: Map<string, Pod> = new Map();
  /** Counts the writes. */
  revision = 0;
  /** The key of each Pod that was deleted, once for each time. */
  readonly deleted: string[] = [];
  /** The keys of the Pods that were in a preemption loop, and so weren't replaced. */
  readonly looping: Set<string> = new Set();
  readonly #everBound = new Set<string>();
  /** How often each Pod has been deleted since any Pod was bound for the first time. */
  readonly #streaks = new Map<string, number>();
  readonly #sim: Simulation;
  readonly #objects: readonly KubeObject[];
  readonly #watches: Channel<WatchEvent>[] = [];

  /** @param objects everything but the Pods. These never change. */
  constructor(sim: Simulation, objects: readonly KubeObject[]) {
    this.#sim = sim;
    this.#objects = objects;
  }

  put(pod: Pod): void {
    const object = deepFreeze({
      ...pod,
      metadata: { ...pod.metadata, resourceVersion: `${++this.revision}` },
    });
    const type = this.pods.has(objectKey(pod)) ? 'MODIFIED' : 'ADDED';
    this.pods.set(objectKey(pod), object);
    for (const watch of this.#watches) watch.send({ type, object });
  }

  async roundTrip({ method, path, body }: ApiRequest): Promise<ApiResponse> {
    if (path.startsWith('/apis/events.k8s.io/')) return ok(body);
    const listed = /^\/(?:api|apis\/[^/]+)\/v1\/(\w+)$/.exec(path)?.[1];
    if (listed && method === 'GET')
      return ok({ metadata: { resourceVersion: `${this.revision}` }, items: this.#list(listed) });
    const [, , , , namespace, resource = '', name = '', subresource] = path.split('/');
    const key = `${namespace}/${name}`;
    const pod = resource === 'pods' && this.pods.get(key);
    if (subresource === 'binding' && this.#isStaleBinding(key, body as Partial<KubeObject>)) return ok(body);
    if (!pod) throw notFound({ group: '', resource }, name);
    if (method === 'DELETE') this.#replace(pod);
    else if (subresource === 'binding') {
      const nodeName = (body as { target: { name: string } }).target.name;
      this.put({ ...pod, spec: { ...pod.spec, nodeName }, status: statusOf(pod) });
      if (!this.#everBound.has(key)) this.#streaks.clear();
      this.#everBound.add(key);
    } else if (subresource === 'status') {
      // The nominated node is the only part of a status that decides where a Pod goes.
      const { nominatedNodeName } = (body as Partial<Pod> | undefined)?.status ?? {};
      if (nominatedNodeName !== undefined)
        this.put({ ...pod, status: { ...statusOf(pod), ...(nominatedNodeName && { nominatedNodeName }) } });
    } else if (method !== 'GET')
      throw new Error('In a comparison, a plugin can only read, bind and delete Pods.');
    return ok(pod);
  }

  async watch<T extends KubeObject>({ path }: ApiRequest): Promise<Watch<T>> {
    const events = new Channel<WatchEvent>(this.#sim, `watch ${path}`);
    if (path.endsWith('/pods')) this.#watches.push(events);
    return { events, stop: () => events.close() } as unknown as Watch<T>;
  }

  #list(resource: string): KubeObject[] {
    if (resource === 'pods') return [...this.pods.values()];
    return this.#objects.filter(({ kind }) => `${kind.toLowerCase()}s` === resource);
  }

  /**
   * Whether a Binding is for a Pod that has since been preempted. Its replacement has the same name, and
   * mustn't be bound instead.
   */
  #isStaleBinding(key: string, { metadata }: Partial<KubeObject>): boolean {
    const pod = this.pods.get(key);
    return pod ? Boolean(metadata?.uid) && metadata?.uid !== pod.metadata.uid : this.deleted.includes(key);
  }

  /**
   * Deletes a preempted Pod at once, and creates a replacement as its owner would. DaemonSets' Pods and
   * static Pods aren't replaced, because they could only go to the same, full node.
   */
  #replace(pod: Pod): void {
    const key = objectKey(pod);
    this.pods.delete(key);
    this.deleted.push(key);
    for (const watch of this.#watches) watch.send({ type: 'DELETED', object: pod });
    if (!ownerOf(pod) || isFixed(pod)) return;
    const streak = (this.#streaks.get(key) ?? 0) + 1;
    this.#streaks.set(key, streak);
    const { nodeName: _, ...spec } = pod.spec;
    if (streak >= PREEMPTIONS_MAX) this.looping.add(key);
    else this.put({ ...pod, metadata: { ...pod.metadata, uid: `${key} ${this.revision}` }, spec });
  }
}
