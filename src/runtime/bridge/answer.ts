/** Passes an HTTP request to the engine's API server, and writes what comes back: a response, a watch, or a log. */
import { randomUUID } from 'node:crypto';
import type { OutgoingHttpHeaders } from 'node:http';
import type { Writable } from 'node:stream';
import type { ApiRequest, ApiResponse, OutsideAnswer, OutsideClients } from '#engine';
import type { IdentifyCaller } from './caller.ts';
import { type IncomingRequest, readBody, toApiRequest, toOutsideRequest } from './request.ts';

export interface Backend {
  readonly clients: OutsideClients;
  readonly identify: IdentifyCaller;
  /** Resolves when all writes so far are on disk. The response to a write waits for it. */
  readonly saved?: () => Promise<void>;
  /** How long a client may take to read the next events of a watch. The default is a minute. */
  readonly stallMs?: number;
}

/** What the responses of HTTP/1.1 and HTTP/2 have in common. */
interface Outgoing extends Writable {
  readonly headersSent: boolean;
  writeHead(status: number, headers: OutgoingHttpHeaders): unknown;
  flushHeaders?(): void;
}

/** The default of kube-apiserver's `--request-timeout`. */
const REQUEST_TIMEOUT_MS = 60_000;

/**
 * The most unsent data to buffer before a client is disconnected. A watcher then resumes from its last event.
 */
export const UNREAD_BYTES_MAX = 64 * 1024 * 1024;
const BATCH_EVENTS = 64;

export async function handleApiRequest(
  incoming: IncomingRequest,
  outgoing: Outgoing,
  backend: Backend,
): Promise<void> {
  const request: ApiRequest = { ...toApiRequest(incoming), cannotUpgrade: true };
  const reply = new Reply(request, outgoing, backend.stallMs ?? REQUEST_TIMEOUT_MS);
  const caller = backend.identify(incoming);
  if (!caller.allowed) return reply.respond(failureResponse(403, 'Forbidden', `forbidden: ${caller.why}`));
  const body = await readBody(incoming);
  if (!body || reply.isOver) return;
  const { certificate } = caller;
  const sent = backend.clients.send(
    { ...toOutsideRequest(request, body), ...(certificate && { certificate }) },
    (part) => {
      clearTimeout(timeout);
      if (backend.saved && request.method !== 'GET')
        backend
          .saved()
          .then(() => reply.send(part))
          .catch(() => outgoing.destroy());
      else reply.send(part);
    },
  );
  const timeout = setTimeout(() => {
    reply.respond(
      failureResponse(504, 'Timeout', 'Timeout: request did not complete within the allotted timeout'),
    );
  }, REQUEST_TIMEOUT_MS);
  outgoing.on('close', () => {
    clearTimeout(timeout);
    sent.gone();
  });
}

class Reply {
  isOver = false;
  readonly #request: ApiRequest;
  readonly #outgoing: Outgoing;
  readonly #stallMs: number;
  /** The queue of data to send. Events from the same tick are batched into one write. */
  readonly #unsent: Uint8Array[] = [];
  #unsentBytes = 0;
  #isWriting = false;

  constructor(request: ApiRequest, outgoing: Outgoing, stallMs: number) {
    this.#stallMs = stallMs;
    this.#request = request;
    this.#outgoing = outgoing.on('close', () => {
      this.isOver = true;
    });
  }

  send(part: OutsideAnswer): void {
    if (this.isOver) return;
    switch (part.type) {
      case 'response':
        return this.respond(part.response);
      case 'opened':
        this.#writeHead(200, { 'content-type': part.contentType });
        return this.#outgoing.flushHeaders?.();
      case 'event':
        return this.#write(part.frame ?? lineOf(part.event));
      case 'output':
        return this.#write(Buffer.from(part.text));
      case 'closed':
        return this.respond(failureResponse(503, 'ServiceUnavailable', 'the server is shutting down'));
    }
  }

  /** Sends a complete response. If a stream has already begun, ends the stream instead. */
  respond({ status, headers, body }: ApiResponse): void {
    if (this.#outgoing.headersSent) {
      this.#outgoing.end(Buffer.concat(this.#unsent.splice(0)));
    } else {
      const content = serializeBody(body, wantsPretty(this.#request));
      this.#writeHead(status, { ...headers, 'content-length': String(Buffer.byteLength(content)) });
      this.#outgoing.end(this.#request.method === 'HEAD' ? undefined : content);
    }
    this.isOver = true;
  }

  #writeHead(status: number, headers: ApiResponse['headers']): void {
    const all: OutgoingHttpHeaders = { 'audit-id': randomUUID(), 'cache-control': 'no-cache, private' };
    for (const [name, value] of Object.entries(headers))
      all[name] = typeof value === 'string' ? headerValue(value) : value.map(headerValue);
    this.#outgoing.writeHead(status, all);
  }

  #write(bytes: Uint8Array): void {
    this.#unsent.push(bytes);
    this.#unsentBytes += bytes.length;
    if (this.#unsentBytes > UNREAD_BYTES_MAX) this.#disconnect();
    else if (!this.#isWriting) setImmediate(() => this.#flush());
    this.#isWriting = true;
  }

  /** Writes the next batch, and goes on when the client has taken it. */
  #flush(): void {
    this.#isWriting = this.#unsent.length > 0 && !this.isOver;
    if (!this.#isWriting) return;
    const batch = Buffer.concat(this.#unsent.splice(0, BATCH_EVENTS));
    this.#unsentBytes -= batch.length;
    const stalled = setTimeout(() => this.#disconnect(), this.#stallMs).unref();
    this.#outgoing.write(batch, () => {
      clearTimeout(stalled);
      this.#flush();
    });
  }

  #disconnect(): void {
    this.isOver = true;
    this.#outgoing.destroy(new Error('The client reads too slowly.'));
  }
}

/**
 * Encodes a header value as UTF-8, as Go does, since Node sends one byte per character. Warning headers can
 * contain any text.
 */
const headerValue = (text: string): string =>
  /^[ -~]*$/.test(text) ? text : Buffer.from(text.replace(/\p{Cc}/gu, ' ')).toString('latin1');

/** Whether to indent the JSON. Source: endpoints/handlers/negotiation/negotiate.go, `isPrettyPrint`. */
const wantsPretty = ({ query, headers }: ApiRequest): boolean =>
  query?.['pretty']
    ? /^(?:1|t|true)$/i.test(query['pretty'])
    : /^(?:curl|Wget|Mozilla\/5\.0)/.test(headers?.['user-agent'] ?? '');

export function serializeBody(body: unknown, pretty = false): string | Uint8Array {
  if (typeof body === 'string' || body instanceof Uint8Array) return body;
  return body === undefined ? '' : goJson(body, pretty);
}

/** Caches each event's JSON line, because many watchers get the same event. */
const lineCache = new WeakMap<object, Buffer>();

function lineOf(event: object): Buffer {
  let line = lineCache.get(event);
  if (!line) lineCache.set(event, (line = Buffer.from(goJson(event, false))));
  return line;
}

/** Serializes a value as Go's encoding/json does, which escapes characters such as `<`, `>` and `&`. */
const goJson = (value: unknown, pretty: boolean): string =>
  `${withinInt64(JSON.stringify(value, null, pretty ? 2 : undefined)).replace(/[<>&\u2028\u2029]/g, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`)}\n`;

/** JavaScript rounds the largest and the smallest int64 to these digits, which a client in Go can't decode. */
const ROUNDED = '9223372036854776000';
const limits: Readonly<Record<string, string>> = {
  [ROUNDED]: '9223372036854775807',
  [`-${ROUNDED}`]: '-9223372036854775808',
};

const withinInt64 = (json: string): string =>
  json.includes(ROUNDED)
    ? json.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|-?[\d.]+/g, (token) => limits[token] ?? token)
    : json;

export const failureResponse = (code: number, reason: string, message: string): ApiResponse => ({
  status: code,
  headers: { 'content-type': 'application/json' },
  body: { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', message, reason, code },
});
