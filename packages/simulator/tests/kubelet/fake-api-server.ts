/** A minimal fake API server for kubelet tests. It serves one node and its Pods, and records requests. */
import type { ApiRequest, ApiResponse, Transport, Watch } from '../../src/api/client/client.ts';
import type { Pod, Service } from '../../src/api/generated/core-v1.ts';
import { deepCopy, deepFreeze, type KubeObject, type WatchEvent } from '../../src/api/object.ts';
import { notFound } from '../../src/api/status.ts';
import { nodeObject } from '../../src/cluster/initial-objects.ts';
import { Channel } from '../../src/sim/channel.ts';
import type { Simulation } from '../../src/sim/simulation.ts';
import { millis } from '../../src/sim/time.ts';

type Json = Record<string, unknown>;

const verbs: Readonly<Record<string, string>> = {
  POST: 'create',
  PATCH: 'patch',
  PUT: 'update',
  DELETE: 'delete',
  GET: 'get',
};

export class FakeApiServer implements Transport {
  readonly requests: ApiRequest[] = [];
  readonly pods = new Map<string, Pod>();
  readonly services: Service[] = [];
  readonly #sim: Simulation;
  readonly #watchers: Channel<WatchEvent<KubeObject>>[] = [];
  #revision = 426;

  constructor(sim: Simulation) {
    this.#sim = sim;
  }

  /** The write requests except for Leases, such as `patch pods/status` or `create events Pulled`. */
  get writes(): string[] {
    return this.requests
      .filter(({ method, path }) => method !== 'GET' && !path.includes('/leases'))
      .map(({ method, path, body }) => {
        const verb = verbs[method];
        const [, , , , , resource = '', , subresource] = path.split('/');
        const reason =
          resource === 'events' && verb === 'create' ? ` ${(body as { reason: string }).reason}` : '';
        return `${verb} ${resource}${subresource ? `/${subresource}` : ''}${reason}`;
      });
  }

  patchBodies(suffix: string): unknown[] {
    return this.requests
      .filter(({ method, path }) => method === 'PATCH' && path.endsWith(suffix))
      .map(({ body }) => body);
  }

  put(pod: Pod): void {
    const name = pod.metadata.name ?? '';
    const type = this.pods.has(name) ? 'MODIFIED' : 'ADDED';
    const stored = deepFreeze({
      ...pod,
      metadata: { ...pod.metadata, resourceVersion: String(++this.#revision) },
    });
    this.pods.set(name, stored);
    for (const watcher of this.#watchers) watcher.send({ type, object: stored });
  }

  /** Sets a Pod's deletionTimestamp, as the API server does for a graceful deletion. */
  markDeleted(name: string, graceSeconds: number): void {
    const pod = deepCopy<Pod>(this.pods.get(name) as Pod);
    pod.metadata = {
      ...pod.metadata,
      generation: 2,
      deletionTimestamp: '2026-11-23T21:25:00Z',
      deletionGracePeriodSeconds: graceSeconds,
    };
    this.put(pod);
  }

  async roundTrip(request: ApiRequest): Promise<ApiResponse> {
    this.requests.push(request);
    await this.#sim.sleep(millis(3));
    const body = this.#answer(request);
    return {
      status: body ? 200 : 404,
      headers: {},
      body: body ?? notFound({ group: '', resource: 'pods' }, request.path).status,
    };
  }

  async watch<T extends KubeObject>({ path }: ApiRequest): Promise<Watch<T>> {
    await this.#sim.sleep(millis(1));
    const events = new Channel<WatchEvent<KubeObject>>(this.#sim, 'a watch event');
    if (path === '/api/v1/pods') this.#watchers.push(events);
    return { events: events as unknown as Channel<WatchEvent<T>>, stop: () => events.close() };
  }

  #answer({ method, path, body }: ApiRequest): unknown {
    if (path.startsWith('/api/v1/nodes/')) return nodeObject({ name: 'node-1' }, 1);
    if (path === '/api/v1/pods')
      return { metadata: { resourceVersion: String(this.#revision) }, items: [...this.pods.values()] };
    if (path === '/api/v1/services')
      return { metadata: { resourceVersion: String(this.#revision) }, items: this.services };
    const name = path.split('/')[6] ?? '';
    if (!path.includes('/pods/')) return body;
    const pod = this.pods.get(name);
    if (!pod || method === 'GET') return pod;
    if (method === 'DELETE') {
      this.pods.delete(name);
      for (const watcher of this.#watchers) watcher.send({ type: 'DELETED', object: pod });
      return pod;
    }
    this.put({
      ...pod,
      status: apply(pod.status as Json, (body as { status: Json }).status) as Pod['status'],
    });
    return this.pods.get(name);
  }
}

/** Applies a strategic merge patch to a status. */
function apply(target: Json, patch: Json): Json {
  const result: Json = { ...target };
  for (const [key, value] of Object.entries(patch)) {
    if (key.startsWith('$')) continue;
    if (value === null) delete result[key];
    else if (key === 'conditions')
      result[key] = applyConditions(
        (target[key] ?? []) as Json[],
        value as Json[],
        patch['$setElementOrder/conditions'] as Json[],
      );
    else result[key] = value;
  }
  return result;
}

function applyConditions(target: Json[], patch: Json[], order: Json[]): Json[] {
  const all = new Map(target.map((condition) => [condition.type, condition]));
  for (const condition of patch) {
    const merged = { ...all.get(condition.type), ...condition };
    for (const key of ['reason', 'message']) if (merged[key] === null) delete merged[key];
    all.set(condition.type, merged);
  }
  return order.map(({ type }) => all.get(type) as Json);
}
