/** The result of `cluster.watch`: a watch that keeps its events. This file loads on demand. */

import type { ApiRequest, ApiResponse, Transport, Watch } from '../api/client/client.ts';
import { readChunks, send } from '../api/client/open-body.ts';
import type { Pod } from '../api/generated/core-v1.ts';
import type { KubeObject, WatchEvent } from '../api/object.ts';
import type { ApiStatus } from '../api/status.ts';
import type { Displayable, TableCell, View } from '../display/display.ts';
import type { Simulation } from '../sim/simulation.ts';
import type { Micros } from '../sim/time.ts';
import { formatAt } from '../trace/text.ts';

/** An event, and when it arrived on the cluster's clock. */
export type ReceivedEvent = WatchEvent & { readonly at: Micros };

const receivedCache = new WeakMap<WatchEvent, ReceivedEvent>();

/**
 * Adds the arrival time to an event. Watchers that get the event at the same time share one cached object.
 */
function withArrivalTime(event: WatchEvent, at: Micros): ReceivedEvent {
  const cached = receivedCache.get(event);
  const record = cached?.at === at ? cached : Object.freeze({ ...event, at });
  receivedCache.set(event, record);
  return record;
}

/** A watch and the events it has received so far. `display` shows them as a table. */
export class WatchLog implements Displayable {
  /** The path and the query: `/api/v1/pods?watch=true`. */
  readonly uri: string;
  /** The events in the order they arrived. There can be more as time passes. */
  readonly events: ReceivedEvent[] = [];
  readonly #sim: Simulation;
  readonly #watch: Watch;
  #ended = false;

  constructor(sim: Simulation, uri: string, watch: Watch) {
    this.uri = uri;
    this.#sim = sim;
    this.#watch = watch;
    sim.spawn(`watch ${uri}`, async () => {
      for (let event = await watch.events.receive(); event; event = await watch.events.receive())
        this.events.push(withArrivalTime(event, sim.now));
      this.#ended = true;
    });
  }

  /** Whether the watch has ended, because the API server closed it or you called `stop`. */
  get ended(): boolean {
    return this.#ended;
  }

  /** Closes the watch. */
  stop(): Promise<void> {
    return this.#sim.call('watch.stop()', async () => this.#watch.stop());
  }

  view(): View {
    return {
      kind: 'table',
      title: `GET ${this.uri}`,
      columns: [
        { title: 'at', align: 'end' },
        { title: 'type' },
        { title: 'resourceVersion', align: 'end' },
        { title: 'what it says' },
      ],
      rows: this.events.map(rowOf),
      caption: this.events.length === 0 ? 'No events yet.' : this.#ended ? 'It is closed.' : '',
    };
  }
}

/** Opens a watch that keeps its events. Rejects with a StatusError if the server refuses the watch. */
export async function openWatchLog(
  sim: Simulation,
  transport: Transport,
  path: string,
  query: Readonly<Record<string, string>>,
): Promise<WatchLog> {
  const watchQuery = { watch: 'true', ...query };
  const parameters = Object.entries(watchQuery).map(([name, value]) => `${name}=${value}`);
  const watch = await transport.watch({ method: 'GET', path, query: watchQuery });
  return new WatchLog(sim, `${path}?${parameters.join('&')}`, watch);
}

function rowOf({ type, object, at }: ReceivedEvent): TableCell[] {
  const { resourceVersion = '' } = object.metadata ?? {};
  const tone = type === 'ERROR' || type === 'DELETED' ? 'bad' : type === 'BOOKMARK' ? 'muted' : 'plain';
  return [
    { text: formatAt(at) },
    { text: type, tone },
    { text: resourceVersion },
    { text: describeEvent(type, object) },
  ];
}

function describeEvent(type: WatchEvent['type'], object: KubeObject): string {
  if (type === 'ERROR') {
    const { code, reason, message } = object as unknown as ApiStatus;
    return `${code} ${reason}: ${message}`;
  }
  const { name = '', annotations } = object.metadata;
  if (type === 'BOOKMARK')
    return annotations?.['k8s.io/initial-events-end'] ? 'the initial events end here' : '';
  if (object.kind !== 'Pod') return name;
  const { spec, status } = object as unknown as Pod;
  return `${name}: ${status?.phase ?? 'no phase'}, ${spec.nodeName ? `on ${spec.nodeName}` : 'no node'}`;
}

/**
 * Handles a watch sent with `cluster.request`. Waits for it to end, and returns a body with one line per
 * event.
 */
export async function readWholeWatch(transport: Transport, request: ApiRequest): Promise<ApiResponse> {
  const { open, ...response } = await send(transport, request);
  if (!open) return response;
  if (!Number(request.query?.timeoutSeconds)) {
    open.close();
    throw new Error("A watch stays open. Add timeoutSeconds: '10' to the query, or use cluster.watch(path).");
  }
  let body = '';
  for await (const line of readChunks(open)) body += line;
  return { ...response, body };
}
