/** Stands in for the API server during a day. It lists objects, and lets the scheduler watch, bind and delete Pods. */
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

export class PodStore implements Transport {
  readonly pods: Map<string, Pod> = new Map();
  /** Counts the writes. */
  revision = 0;
  /** The key of each Pod that was deleted, once for each time. */
  readonly deleted: string[] = [];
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
    const pod = resource === 'pods' && this.pods.get(`${namespace}/${name}`);
    if (!pod) throw notFound({ group: '', resource }, name);
    if (method === 'DELETE') this.#replace(pod);
    else if (subresource === 'binding') {
      const nodeName = (body as { target: { name: string } }).target.name;
      this.put({ ...pod, spec: { ...pod.spec, nodeName }, status: statusOf(pod) });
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

  /** A preempted Pod is gone at once, and its owner creates another. A DaemonSet's could only go to the same, full node. */
  #replace(pod: Pod): void {
    this.pods.delete(objectKey(pod));
    this.deleted.push(objectKey(pod));
    for (const watch of this.#watches) watch.send({ type: 'DELETED', object: pod });
    if (!ownerOf(pod) || isFixed(pod)) return;
    const { nodeName: _, ...spec } = pod.spec;
    this.put({ ...pod, metadata: { ...pod.metadata, uid: `${objectKey(pod)} ${this.revision}` }, spec });
  }
}
