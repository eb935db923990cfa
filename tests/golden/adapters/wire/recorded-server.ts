/**
 * An API server that answers with the recorded objects, since a recording doesn't say what was in its cluster. Where a
 * recording has no body, as for discovery, a new cluster answers.
 */
import { Cluster } from '#engine';
import {
  type ApiRequest,
  type ApiResponse,
  statusError,
  type Watch,
} from '../../../../src/engine/api/client.ts';
import type { KubeObject, WatchEvent } from '../../../../src/engine/api/object.ts';
import { Channel } from '../../../../src/engine/sim/channel.ts';
import type { Simulation } from '../../../../src/engine/sim/simulation.ts';
import { micros } from '../../../../src/engine/sim/time.ts';
import type { RequestHandler } from '../../../../src/engine/wire/connection.ts';
import type { Header } from '../../../../src/engine/wire/http2/header-table.ts';
import { endedStream } from '../ended-stream.ts';
import { framesOf, groupFrames, type RecordedConnection, type RecordedFrame } from './recording.ts';

export interface RecordedMessage {
  readonly us: number;
  readonly headers: Readonly<Record<string, string>>;
  /** With those that are there more than once. */
  readonly allHeaders: readonly Header[];
  readonly data: readonly RecordedFrame[];
  /** Undefined if it was too long to be recorded, or isn't text. */
  readonly body: string | undefined;
}

export function exchangesOf(
  connection: RecordedConnection,
): { request: RecordedMessage; response: RecordedMessage }[] {
  const streams = groupFrames(
    framesOf(connection).filter(({ stream }) => stream),
    ({ stream }) => stream,
  );
  return [...streams.values()].map((frames) => ({
    request: joined(frames.filter(({ dir }) => dir === 'client')),
    response: joined(frames.filter(({ dir }) => dir === 'server')),
  }));
}

/** The protocol that a connection's first request asks to switch to, such as `websocket`. */
export const upgradeOf = (connection: RecordedConnection): string | undefined =>
  exchangesOf(connection)[0]?.request.headers['upgrade'];

function joined(frames: readonly RecordedFrame[]): RecordedMessage {
  const headers = frames.flatMap((frame) => frame.headers ?? []);
  const data = frames.filter(({ frame }) => frame === 'DATA');
  return {
    us: frames[0]?.us ?? 0,
    headers: Object.fromEntries(headers),
    allHeaders: headers,
    data,
    body: data.every(({ body }) => body !== undefined) ? data.map(({ body }) => body).join('') : undefined,
  };
}

/** The engine has to come up with these by itself. */
const addedByTheWire =
  /^(:|x-kubernetes-pf-|cache-control: no-cache, private$|(audit-id|content-length|transfer-encoding|date):)/;

export class RecordedServer implements RequestHandler {
  readonly #sim: Simulation;
  readonly #left: ReturnType<typeof exchangesOf>;
  readonly #cluster = new Cluster();
  readonly #sentBodies = new Map<{ body: unknown }, string | Uint8Array>();

  constructor(sim: Simulation, connections: readonly RecordedConnection[]) {
    this.#sim = sim;
    this.#left = connections.flatMap(exchangesOf);
  }

  async handle(request: ApiRequest): Promise<ApiResponse> {
    const recorded = this.#take(request);
    if (recorded?.headers[':status'] === '101')
      return { status: 101, headers: {}, body: endedStream(this.#sim) };
    const own = await this.#sim.load(() => this.#cluster.request({ ...request, managedFields: true }));
    if (!recorded || recorded.headers['content-type']?.includes('APIGroupDiscoveryList')) return own;
    const { headers, allHeaders, body, data } = recorded;
    const sent: Record<string, string[]> = {};
    for (const [name, value] of allHeaders)
      if (!addedByTheWire.test(`${name}: ${value}`)) (sent[name] ??= []).push(value);
    const isJson = body?.startsWith('{') && headers['content-type']?.includes('json');
    const response = {
      status: Number(headers[':status']),
      headers: sent,
      body: body && isJson ? JSON.parse(body) : (body ?? this.#standIn(request, own.body)),
    };
    const length = data.reduce((sum, frame) => sum + (frame.length ?? 0), 0);
    this.#sentBodies.set(response, body ?? new Uint8Array(length));
    return response;
  }

  /** For a list that was too long to be recorded. The watch that follows shows which version it had. */
  #standIn({ path }: ApiRequest, own: unknown): unknown {
    const next = this.#left
      .map(({ request }) => request.headers[':path'])
      .find((each) => each?.startsWith(`${path}?`));
    const resourceVersion = new URLSearchParams(next?.slice(path.length)).get('resourceVersion');
    return resourceVersion ? { ...(own as object), metadata: { resourceVersion } } : own;
  }

  /** What kubectl had in its cache. Only the requests that ask whether it's still good show that. */
  async cachedResponses(): Promise<Map<string, ApiResponse>> {
    const responses = new Map<string, ApiResponse>();
    for (const { request } of this.#left) {
      const { ':path': target = '', accept = '', 'if-none-match': etag } = request.headers;
      const [path = ''] = target.split('?');
      if (!etag) continue;
      const { body } = await this.#cluster.request({ method: 'GET', path, headers: { accept } });
      responses.set(path, { status: 200, headers: { etag }, body });
    }
    return responses;
  }

  /** Once kubectl has read the objects, the responses get their recorded bytes, or at least as many. */
  useRecordedBodies(): void {
    for (const [response, body] of this.#sentBodies) response.body = body;
  }

  async watch<T extends KubeObject>(request: ApiRequest): Promise<Watch<T>> {
    const { us: start = 0, headers = {}, data = [], body = '' } = this.#take(request) ?? {};
    if (Number(headers[':status']) >= 400) throw statusError(JSON.parse(body));
    const events = new Channel<WatchEvent<T>>(this.#sim, 'recorded watch');
    let unfinished = '';
    for (const { us = 0, body = '', flagNames } of data)
      this.#sim.after(micros(us - start), () => {
        const lines = (unfinished + body).split('\n');
        unfinished = lines.pop() ?? '';
        for (const line of lines) if (line.startsWith('{"type"')) events.send(JSON.parse(line));
        if (flagNames?.includes('END_STREAM')) events.close();
      });
    return { events, stop: () => events.close() };
  }

  #take({ method, path }: ApiRequest): RecordedMessage | undefined {
    const at = this.#left.findIndex(
      ({ request: { headers } }) => headers[':method'] === method && headers[':path']?.split('?')[0] === path,
    );
    return at < 0 ? undefined : this.#left.splice(at, 1)[0]?.response;
  }
}
