/**
 * Creates substitutes for response bodies that were too long or binary to record. They only have to make
 * kubectl behave as it did, so their names, UIDs and versions come from its later requests.
 */
import { Cluster } from '#engine';
import type { ApiRequest, ApiResponse } from '../../../../src/api/client/client.ts';
import type { KubeList, KubeObject, WatchEvent } from '../../../../src/api/object.ts';
import { objectIn, type RecordedExchange } from './exchanges.ts';
import type { RecordedFrame } from './recording.ts';

/** Captures the collection, namespace and name in an API path. */
const RESOURCE = /^(\/(?:api|apis\/[^/]+)\/[^/]+(?:\/namespaces\/([^/]+))?\/[^/]+)(?:\/([^/]+))?/;

/** If kubectl stopped a watch this soon after an event, we assume it was waiting for that event. */
const REACTION_MICROS = 300_000;

export class StandIns {
  readonly #cluster = new Cluster();
  readonly #all: readonly RecordedExchange[];
  readonly #argv: readonly string[];

  constructor(exchanges: readonly RecordedExchange[], argv: readonly string[]) {
    this.#argv = argv;
    this.#all = exchanges;
  }

  /** Sends the request to a new simulated cluster, and returns its response. */
  sendToNewCluster(request: ApiRequest): Promise<ApiResponse> {
    return this.#cluster.request({ ...request, managedFields: true });
  }

  async body(request: ApiRequest, exchange: RecordedExchange): Promise<unknown> {
    const [, collection = '', , name] = RESOURCE.exec(request.path) ?? [];
    if (request.path.endsWith('/log')) return '';
    if (name && request.method === 'GET') return this.object(request.path, exchange);
    const accept = request.headers?.accept?.replace(/^[^,]*protobuf,/, '') ?? '';
    const { status, body } = await this.sendToNewCluster({
      ...request,
      headers: { ...request.headers, accept },
    });
    if (name && status >= 400) return this.object(request.path, exchange);
    if (!collection || request.method !== 'GET') return body;

    const later = this.#after(exchange);
    const next = later.find(({ path }) => path === collection)?.query;
    const metadata = {
      resourceVersion: next?.get('resourceVersion') ?? '1',
      continue: next?.get('continue') ?? '',
    };
    const paths = later.flatMap(({ path }) => {
      const [object = '', parentCollection, , name] = RESOURCE.exec(path) ?? [];
      return parentCollection === collection && name ? object : [];
    });
    const items = await Promise.all([...new Set(paths)].map((path) => this.object(path, exchange)));
    const list = status < 400 ? (body as object) : { ...(await this.#list(collection)), items };
    return { ...list, metadata, ...(items.length > 0 && { items }) };
  }

  /** Returns a plausible object for an API path, at the time of `exchange`. */
  async object(path: string, exchange: RecordedExchange): Promise<KubeObject> {
    const [whole = '', collection = '', namespace, name = ''] = RESOURCE.exec(path) ?? [];
    const seen = this.#all
      .filter((each) => each.method === 'GET' && each.path === path)
      .map(({ response }) => objectIn<KubeObject>(response))
      .find((object) => object?.metadata?.name === name);
    if (seen) return seen;
    const { apiVersion, kind } = await this.#list(collection);
    const later = this.#after(exchange);
    const uid = later
      .map(({ query }) => query.get('fieldSelector') ?? '')
      .filter((selector) => selector.split(',').includes(`involvedObject.name=${name}`))
      .map((selector) => /involvedObject\.uid=([\da-f-]{36})/.exec(selector)?.[1])
      .find(Boolean);
    const metadata = { name, ...(namespace && { namespace }), uid: uid ?? 'stand-in', resourceVersion: '1' };
    const simulated = await this.sendToNewCluster({ method: 'GET', path: whole });
    if (simulated.status === 200) return { ...(simulated.body as KubeObject), metadata };
    const type = { apiVersion, kind: kind.replace(/List$/, '') };
    const containers = later.flatMap(
      ({ path, query }) => (path.startsWith(`${whole}/`) && query.get('container')) || [],
    );
    return {
      ...{ ...type, metadata, spec: {}, status: {} },
      ...(type.kind === 'Pod' && runningPod(containers.length > 0 ? containers : [name])),
    } as KubeObject;
  }

  /**
   * Creates watch events for a frame whose body wasn't recorded. The last such frame gets the state that
   * kubectl was waiting for, if kubectl stopped right after it.
   */
  async events(exchange: RecordedExchange, frame: RecordedFrame): Promise<WatchEvent[]> {
    const { path, query, response, cancelledAt } = exchange;
    if (!query.has('sendInitialEvents')) return [];
    const object = await this.object(`${path}/${query.get('fieldSelector')?.split('=')[1]}`, exchange);
    const missing = response.data.filter(({ body }) => body === undefined);
    const isDone = frame === missing.at(-1) && cancelledAt - (frame.us ?? 0) < REACTION_MICROS;
    const attaches = this.#after(exchange).some((each) => each.path.endsWith('/attach'));
    const phase = isDone ? this.#argv.includes('run') && !attaches && 'Succeeded' : 'Pending';
    const now = { ...object, ...(phase && { status: { phase } }) };
    const isDeleted = isDone && this.#argv.some((word) => /^(--for=)?delete$/.test(word));
    const types = [
      ...(frame === response.data[0] ? ['ADDED', 'BOOKMARK'] : []),
      isDeleted ? 'DELETED' : 'MODIFIED',
    ];
    return types.map((type) => ({ type, object: now }) as WatchEvent);
  }

  #after(exchange: RecordedExchange): readonly RecordedExchange[] {
    return this.#all.slice(this.#all.indexOf(exchange) + 1);
  }

  async #list(path: string): Promise<KubeList> {
    return (await this.sendToNewCluster({ method: 'GET', path })).body as KubeList;
  }
}

const runningPod = (containers: readonly string[]) => ({
  spec: { nodeName: 'node-1', containers: [...new Set(containers)].map((name) => ({ name, image: name })) },
  status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
});
