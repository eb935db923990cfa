/** A fake API server that answers kubectl's requests with recorded responses. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  type ApiRequest,
  type ApiResponse,
  statusError,
  type Transport,
  type Watch,
} from '../../../../src/api/client/client.ts';
import { requestBody, requestTarget } from '../../../../src/api/client/request-text.ts';
import { TransportError } from '../../../../src/api/client/transport-error.ts';
import type { KubeObject, WatchEvent } from '../../../../src/api/object.ts';
import { builtInResources } from '../../../../src/apiserver/discovery/discovery.ts';
import { OpenApiDocuments } from '../../../../src/apiserver/open-api/documents.ts';
import { toProtobuf } from '../../../../src/apiserver/open-api/version-2-messages.ts';
import { Channel } from '../../../../src/sim/channel.ts';
import type { Simulation } from '../../../../src/sim/simulation.ts';
import { endedStream } from '../ended-stream.ts';
import { normalizeHeaders, normalizeUrl } from './normalize.ts';
import type { Chunk, KubectlCase, RecordedRequest } from './recording.ts';

/** A request in the form that gets compared. A protobuf body is encoded as base64. */
export interface NormalizedRequest {
  readonly line: string;
  readonly headers: readonly string[];
  readonly body: string;
}

export const normalizeRequest = ({
  method,
  path,
  headers,
  body,
  bodyBase64,
}: RecordedRequest): NormalizedRequest => ({
  line: `${method} ${normalizeUrl(path)}`,
  headers: normalizeHeaders(headers),
  body: body ?? bodyBase64 ?? '',
});

export class RecordedServer implements Transport {
  readonly requests: NormalizedRequest[] = [];
  readonly #sim: Simulation;
  readonly #folder: string;
  readonly #unusedRequests: RecordedRequest[];
  /** For each watch, the unsent events. Each is held until the server has received `requests` requests. */
  readonly #waiting: { readonly requests: number; readonly send: () => void }[][] = [];
  /** The error of an upgraded connection, such as exec's. It's taken from kubectl's recorded stderr. */
  readonly #streamError: string | undefined;
  /** All headers of each response. The recordings have them only where `-v=8` printed them. */
  readonly #loggedHeaders: readonly string[];

  constructor(sim: Simulation, { requests, stderr }: KubectlCase, folder: string) {
    this.#sim = sim;
    this.#folder = folder;
    this.#unusedRequests = [...requests];
    this.#streamError = /Internal error occurred: error sending request: .*/.exec(stderr)?.[0];
    this.#loggedHeaders = Array.from(
      stderr.matchAll(/"Response" .*headers=<\n((?:\t.*\n)*)/g),
      ([, lines = '']) => lines,
    );
  }

  async roundTrip(request: ApiRequest): Promise<ApiResponse> {
    const recorded = this.#consumeRecorded(request);
    const { status, injected = '', chunks } = recorded;
    const delay = /delayed by ([\d.]+m?s)/.exec(injected)?.[1];
    if (delay) await this.#sim.sleep(delay);
    if (status === 0) throw new TransportError('EOF');
    const headers = this.#headersOf(recorded);
    if (status === 101 || chunks) {
      const texts = chunks?.map(({ data = '' }) => data);
      return { status, headers, body: endedStream(this.#sim, texts, this.#streamError) };
    }
    return { status, headers, body: await this.#sim.load(() => this.#bodyOf(recorded)) };
  }

  async #bodyOf({
    responseBody = '',
    responseBodyBase64,
    responseContentType,
  }: RecordedRequest): Promise<unknown> {
    if (responseBodyBase64) return new Uint8Array(Buffer.from(responseBodyBase64, 'base64'));
    if (typeof responseBody !== 'string') return loadSharedResponse(this.#folder, responseBody.ref);
    return responseContentType?.startsWith('text/') ? responseBody : parseIfJson(responseBody);
  }

  #headersOf({ n, responseHeaders, responseContentType = '' }: RecordedRequest): ApiResponse['headers'] {
    const logged = this.#loggedHeaders[n - 1]?.match(/(?<=\t).+/g)?.map((line) => line.split(/: (.*)/));
    const headers: Record<string, string[]> = {};
    for (const [name = '', value = ''] of logged ??
      Object.entries({ 'Content-Type': responseContentType, ...responseHeaders }))
      (headers[name.toLowerCase()] ??= []).push(...[value].flat());
    return headers;
  }

  async watch<T extends KubeObject>(request: ApiRequest): Promise<Watch<T>> {
    const recorded = this.#consumeRecorded(request);
    const { status, responseBody, responseBodyDecoded } = recorded;
    // A response that the recorder injected has a single body instead of chunks.
    const whole = { chunks: [{ data: String(responseBody ?? '') }] as readonly Chunk[], closedBy: 'server' };
    const { chunks = [], closedBy } = responseBody ? whole : recorded;
    if (status >= 400) throw statusError(parseIfJson(String(responseBody ?? responseBodyDecoded)));
    const events = new Channel<WatchEvent<T>>(this.#sim, 'recorded watch');
    const waiting = chunks.flatMap(({ data, decoded = '', afterRequest = 0 }) =>
      // The decoded form of a protobuf frame is one event, on any number of lines.
      (data?.split('\n') ?? [decoded])
        .filter(Boolean)
        .map((line) => ({ requests: afterRequest, send: (): void => void events.send(JSON.parse(line)) })),
    );
    if (closedBy === 'server') waiting.push({ requests: 0, send: () => events.close() });
    this.#waiting.push(waiting);
    this.#sendDueEvents();
    const stop = (): void => {
      waiting.length = 0;
      events.close();
    };
    return { events, stop, headers: this.#headersOf(recorded) };
  }

  /** Sends the watch events that are due, in order. An event that isn't due holds back the later ones. */
  #sendDueEvents(): void {
    for (const waiting of this.#waiting)
      while (waiting[0] && waiting[0].requests <= this.requests.length) waiting.shift()?.send();
  }

  /**
   * Logs the request for later comparison, and consumes the first recorded request with the same method and
   * path, preferring one with the same query. Returns status 599 if there's none.
   */
  #consumeRecorded(request: ApiRequest): RecordedRequest {
    const { method, path, headers, repeatedHeaders, bodyBytes } = request;
    const line = `${method} ${normalizeUrl(requestTarget(request))}`;
    this.requests.push({
      line,
      headers: normalizeHeaders({ ...headers, ...repeatedHeaders }),
      body: bodyBytes ? Buffer.from(bodyBytes).toString('base64') : (requestBody(request) ?? ''),
    });
    this.#sendDueEvents();
    const alike = this.#unusedRequests.filter(
      (each) => each.method === method && each.path.split('?')[0] === path,
    );
    const match = alike.find((each) => normalizeRequest(each).line === line) ?? alike[0];
    if (match) this.#unusedRequests.splice(this.#unusedRequests.indexOf(match), 1);
    return match ?? { n: 0, method, path, headers: {}, status: 599 };
  }
}

const documentCache = new Map<string, unknown>();

/**
 * Loads a response body that several recordings share, from `folder` or else from this repository. The real
 * OpenAPI documents are too large to commit, so the engine's are the fallback.
 */
export async function loadSharedResponse(folder: string, ref: string): Promise<unknown> {
  const path = [folder, join(import.meta.dirname, '../../recordings/kubectl')]
    .map((root) => join(root, ref))
    .find(existsSync);
  const key = path ?? ref;
  if (!documentCache.has(key))
    documentCache.set(key, path ? contentOf(path) : await buildOpenApiDocument(ref));
  return documentCache.get(key);
}

const contentOf = (path: string): unknown =>
  path.endsWith('.pb') ? new Uint8Array(readFileSync(path)) : parseIfJson(readFileSync(path, 'utf8'));

async function buildOpenApiDocument(ref: string): Promise<unknown> {
  const openApi = new OpenApiDocuments(builtInResources());
  const name = /openapi-v3-(.*)\.json/.exec(ref)?.[1]?.replaceAll('-', '/');
  if (name) return openApi.version3(name);
  return ref.endsWith('.pb') ? toProtobuf(await openApi.version2()) : undefined;
}

function parseIfJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}
