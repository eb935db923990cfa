/** Serves a case's recorded responses to the real kubectl, and notes its requests. */
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import { buffer } from 'node:stream/consumers';
import { delimited } from '../../../src/api/protobuf/encode.ts';
import { encodeObject } from '../../../src/api/protobuf/envelope.ts';
import { AGGREGATED_DISCOVERY_TYPE } from '../../../src/apiserver/discovery/discovery.ts';
import { loadSharedResponse, normalizeRequest } from '../../golden/adapters/kubectl/recorded-server.ts';
import type { Chunk, KubectlCase, RecordedRequest } from '../../golden/adapters/kubectl/recording.ts';
import { PROTOBUF } from '../client.ts';
import type { Keys } from './keys.ts';
import { headersOf } from './proxy.ts';

const withoutQuery = (path: string): string => path.replace(/\?.*/, '');

export class PlaybackServer {
  /** What kubectl has sent since `begin`. */
  requests: RecordedRequest[] = [];
  #unused: RecordedRequest[] = [];
  #stderr = '';
  /**
   * One callback for each watch, which sends the events that are due. An event can wait for a later request.
   */
  #watches: (() => void)[] = [];

  async listen({ servers }: Keys): Promise<void> {
    const tls = Object.entries(servers).map(
      ([port, pair]) =>
        [port, createTlsServer({ ...pair, requestCert: true, rejectUnauthorized: false })] as const,
    );
    for (const [port, server] of [['8001', createServer()] as const, ...tls]) {
      server.on('request', (incoming, outgoing) =>
        this.#answer(incoming, outgoing).catch(() => outgoing.destroy()),
      );
      await once(server.listen(Number(port), '127.0.0.1'), 'listening');
    }
  }

  begin({ requests = [], stderr = '' }: Partial<KubectlCase>): void {
    [this.requests, this.#unused, this.#stderr, this.#watches] = [[], [...requests], stderr, []];
  }

  async #answer(incoming: IncomingMessage, outgoing: ServerResponse): Promise<void> {
    const request = await readRequest(incoming);
    this.requests.push(request);
    for (const release of this.#watches) release();
    const recorded = this.#consume(request) ?? discoveryResponse(request);
    if (recorded.injected?.includes('delayed')) return;
    if (recorded.status === 0) return void outgoing.destroy();
    this.#setHeaders(recorded, outgoing);
    outgoing.statusCode = recorded.status;
    if (!recorded.chunks && recorded.closedBy !== 'client') return void outgoing.end(await bodyOf(recorded));
    const unsent = [...(recorded.chunks ?? [])];
    const release = (): void => {
      while (unsent[0] && (unsent[0].afterRequest ?? 0) <= this.requests.length)
        outgoing.write(encodeChunk(unsent.shift() as Chunk));
      if (unsent.length === 0 && recorded.closedBy === 'server') outgoing.end();
    };
    outgoing.flushHeaders();
    this.#watches.push(release);
    release();
  }

  /**
   * Removes and returns the first unused recorded request with this method and path, preferring the same
   * query.
   */
  #consume(request: RecordedRequest): RecordedRequest | undefined {
    const { line } = normalizeRequest(request);
    const alike = this.#unused.filter(
      (each) => withoutQuery(normalizeRequest(each).line) === withoutQuery(line),
    );
    const match = alike.find((each) => normalizeRequest(each).line === line) ?? alike[0];
    this.#unused = this.#unused.filter((each) => each !== match);
    return match;
  }

  /** Sets the response headers, from kubectl's `-v=8` log if possible, because only that has all of them. */
  #setHeaders(
    { n, path, responseContentType, responseHeaders }: RecordedRequest,
    outgoing: ServerResponse,
  ): void {
    const logged = [...this.#stderr.matchAll(/"Response" .*headers=<\n((?:\t.*\n)*)/g)][n - 1]?.[1];
    const headers = logged
      ? [...logged.matchAll(/\t(.*?): (.*)/g)].map(([, name = '', value = '']) => [name, value] as const)
      : Object.entries({
          'Cache-Control': path.includes('hash=') ? 'public, max-age=86400' : 'no-cache, private',
          ...(responseContentType && { 'Content-Type': responseContentType }),
          ...responseHeaders,
        });
    // Node.js would add these two by itself.
    for (const name of ['Connection', 'Content-Length']) outgoing.removeHeader(name);
    for (const [name, value] of headers) if (name !== 'Content-Encoding') outgoing.appendHeader(name, value);
  }
}

async function readRequest(incoming: IncomingMessage): Promise<RecordedRequest> {
  const { method = '', url: path = '' } = incoming;
  const { Host: _, ...headers } = headersOf(incoming.rawHeaders);
  const bytes = await buffer(incoming);
  const body =
    headers['Content-Type'] === PROTOBUF ? { bodyBase64: bytes.toString('base64') } : { body: String(bytes) };
  return { n: 0, method, path, headers, status: 404, ...(bytes.length > 0 && body) };
}

/** Answers the requests that fill kubectl's caches. Any other unrecorded request gets a 404. */
function discoveryResponse(request: RecordedRequest): RecordedRequest {
  const path = withoutQuery(request.path);
  if (!/^\/(apis?$|openapi\/v3)/.test(path)) return request;
  return {
    ...request,
    status: 200,
    responseContentType: path.startsWith('/api') ? AGGREGATED_DISCOVERY_TYPE : 'application/json',
    responseHeaders: { Etag: '"cached"' },
    responseBody: { ref: `discovery/${path.slice(1).replaceAll('/', '-')}.json` },
  };
}

async function bodyOf({
  responseBody = '',
  responseBodyBase64,
}: RecordedRequest): Promise<string | Uint8Array> {
  if (responseBodyBase64) return Buffer.from(responseBodyBase64, 'base64');
  if (typeof responseBody === 'string') return responseBody;
  const document = await loadSharedResponse('', responseBody.ref);
  return document instanceof Uint8Array ? document : `${JSON.stringify(document)}\n`;
}

/** Encodes a watch event. A protobuf frame has a length, the type as field 1, and the object in field 2. */
function encodeChunk({ data, decoded = '' }: Chunk): string | Buffer {
  if (data !== undefined) return data;
  const { type, object } = JSON.parse(decoded);
  const event = [
    ...delimited(1, Buffer.from(type)),
    ...delimited(2, delimited(1, encodeObject(object) ?? [])),
  ];
  const frame = Buffer.from([0, 0, 0, 0, ...event]);
  frame.writeUInt32BE(event.length);
  return frame;
}
