/** A proxy between kubectl and a real API server, which records the requests and responses. */
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { createServer as createTlsServer, request } from 'node:https';
import type { Duplex } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { TLSSocket } from 'node:tls';
import type { RecordedRequest } from '../../golden/adapters/kubectl/recording.ts';
import { objectIn, PROTOBUF } from '../client.ts';
import type { Injection, KubectlCaseSpec } from './cases.ts';
import { chunksOf } from './chunks.ts';
import type { Keys } from './keys.ts';
import type { World } from './world.ts';

type Entry = { -readonly [Key in keyof RecordedRequest]: RecordedRequest[Key] };

const RECORDED_HEADERS = /^(Warning|Retry-After|Etag|Location|Upgrade)$/;
const DOCUMENT = /^\/(api|apis|api\/v1|openapi\/.*)$/;
const SETTLE_MS = 300;

export class RecordingProxy {
  /** The discovery and OpenAPI responses, which many cases share, keyed by the file to save them in. */
  readonly documents = new Map<string, Buffer>();
  readonly #world: World;
  readonly #keys: Keys;
  #case: Partial<KubectlCaseSpec> = {};
  #entries: Entry[] = [];
  #injections = 0;
  #changes: Promise<void> | undefined;

  constructor(world: World, keys: Keys) {
    this.#world = world;
    this.#keys = keys;
  }

  async listen(): Promise<void> {
    const tls = Object.entries(this.#keys.servers).map(
      ([port, pair]) =>
        [port, createTlsServer({ ...pair, requestCert: true, rejectUnauthorized: false })] as const,
    );
    for (const [port, server] of [['8001', createServer()] as const, ...tls]) {
      server.on('request', (incoming, outgoing) =>
        this.#handleRequest(incoming, outgoing).catch(() => outgoing.destroy()),
      );
      server.on('upgrade', (incoming, socket) => this.#tunnel(incoming, socket));
      await once(server.listen(Number(port), '127.0.0.1'), 'listening');
    }
  }

  /** Starts recording a case. Returns a function that finishes the case and returns its requests. */
  begin(next: KubectlCaseSpec): () => Promise<RecordedRequest[]> {
    [this.#case, this.#entries, this.#injections, this.#changes] = [next, [], 0, undefined];
    return async () => {
      await this.#changes;
      return structuredClone(this.#entries);
    };
  }

  #recordRequest({ method = '', url: path = '', rawHeaders }: IncomingMessage): Entry {
    const { Host: _, ...headers } = headersOf(rawHeaders);
    const entry = { n: this.#entries.length + 1, method, path, headers, status: 0 };
    this.#entries.push(entry);
    return entry;
  }

  async #handleRequest(incoming: IncomingMessage, outgoing: ServerResponse): Promise<void> {
    const entry = this.#recordRequest(incoming);
    const body = await buffer(incoming);
    if (incoming.headers['content-type'] === PROTOBUF) entry.bodyBase64 = body.toString('base64');
    else if (body.length > 0) entry.body = String(body);
    const { inject, log } = this.#case;
    if (inject && new RegExp(inject.on).test(`${entry.method} ${entry.path}`))
      if (this.#injections++ < (inject.times ?? Infinity)) return injectInto(outgoing, entry, inject);
    const [response] = (await once(this.#forward(incoming).end(body), 'response')) as [IncomingMessage];
    const { 'content-type': type = '' } = response.headers;
    if (typeof log === 'string' && response.statusCode === 500 && /\/log(\?|$)/.test(entry.path)) {
      Object.assign(entry, { status: 200, responseContentType: 'text/plain' });
      if (entry.path.includes('follow=true'))
        Object.assign(entry, { chunks: [{ data: log }], closedBy: 'server' });
      else entry.responseBody = log;
      return void outgoing.setHeader('Content-Type', 'text/plain').end(log);
    }
    const recordedHeaders = Object.entries(response.headersDistinct).flatMap(([name, values = []]) => {
      const canonical = name.replace(/\b\w/g, (letter) => letter.toUpperCase());
      return RECORDED_HEADERS.test(canonical) ? [[canonical, values.length > 1 ? values : values[0]]] : [];
    });
    Object.assign(entry, { status: response.statusCode, responseContentType: type });
    if (recordedHeaders.length > 0) entry.responseHeaders = Object.fromEntries(recordedHeaders);
    outgoing.writeHead(entry.status, response.rawHeaders);
    if (entry.status === 200 && entry.path.includes('watch=true'))
      return this.#watch(entry, response, outgoing);
    const content = await buffer(response);
    this.#recordResponseBody(entry, content);
    outgoing.end(content);
  }

  #recordResponseBody(entry: Entry, content: Buffer): void {
    const { method, status, responseContentType: type } = entry;
    const [path = ''] = entry.path.split('?');
    if (status === 201)
      this.#world.created.add(method === 'POST' ? `${path}/${objectIn(content, type).metadata?.name}` : path);
    if (status === 200 && DOCUMENT.test(path) && entry.path.includes('?') === (path !== '/api/v1')) {
      const ref = `discovery/${path.slice(1).replaceAll('/', '-')}.${path === '/openapi/v2' ? 'pb' : 'json'}`;
      this.documents.set(ref, content);
      entry.responseBody = { ref };
    } else if (type === PROTOBUF) entry.responseBodyBase64 = content.toString('base64');
    else entry.responseBody = String(content);
  }

  async #watch(entry: Entry, response: IncomingMessage, outgoing: ServerResponse): Promise<void> {
    const { later = [], endsWatch } = this.#case;
    entry.chunks = [];
    entry.closedBy = 'client';
    outgoing.once('close', () => response.destroy()).flushHeaders();
    this.#changes ??= (async () => {
      for (const step of later) await sleep(SETTLE_MS).then(() => this.#world.change(step));
    })();
    if (endsWatch)
      void this.#changes.then(async () => {
        await sleep(SETTLE_MS);
        if (!outgoing.closed) entry.closedBy = 'server';
        outgoing.end();
      });
    for await (const { bytes, chunk } of chunksOf(response)) {
      if (outgoing.writableEnded) return;
      entry.chunks = [...entry.chunks, { ...chunk, afterRequest: this.#entries.length }];
      outgoing.write(bytes);
    }
    entry.closedBy = 'server';
    outgoing.end();
  }

  #tunnel(incoming: IncomingMessage, socket: Duplex): void {
    const entry = this.#recordRequest(incoming);
    const answer = (response: IncomingMessage, rest: Buffer): void => {
      entry.status = response.statusCode ?? 0;
      const lines = Object.entries(headersOf(response.rawHeaders)).map((pair) => pair.join(': '));
      socket.write([`HTTP/1.1 ${entry.status} ${response.statusMessage}`, ...lines, '', ''].join('\r\n'));
      socket.write(rest);
    };
    socket.on('error', () => socket.destroy());
    this.#forward(incoming)
      .on('upgrade', (response, upstream, head) => {
        answer(response, head);
        socket.pipe(upstream.on('error', () => socket.destroy())).pipe(socket);
      })
      .on('response', async (response) => {
        const content = await buffer(response);
        Object.assign(entry, {
          responseContentType: response.headers['content-type'],
          responseBody: String(content),
        });
        answer(response, content);
        socket.end();
      })
      .end();
  }

  /**
   * Forwards a request with the client's certificate, or with the administrator's if it came over plain HTTP.
   */
  #forward({ method, url: path, headersDistinct, socket }: IncomingMessage) {
    const { clients } = this.#keys;
    const peerCert =
      socket instanceof TLSSocket ? String(socket.getPeerX509Certificate()) : clients.admin.cert;
    const pair = Object.values(clients).find(({ cert }) => cert.trim() === peerCert.trim());
    const { host: _, 'accept-encoding': __, ...headers } = headersDistinct;
    return request(this.#world.server.url, { method, path, headers, ca: clients.ca.cert, ...pair });
  }
}

async function injectInto(outgoing: ServerResponse, entry: Entry, injection: Injection): Promise<void> {
  const { status = 0, body = '', delaySeconds } = injection;
  if (delaySeconds) {
    entry.injected = `answer delayed by ${delaySeconds}s; the client gave up`;
    await sleep(delaySeconds * 1_000);
  }
  entry.injected ??= status ? 'answer made by the recorder' : 'connection closed without an answer';
  if (!status) return void outgoing.destroy();
  const type = body.startsWith('{') ? 'application/json' : 'text/plain; charset=utf-8';
  const headers = { 'Content-Type': type, ...injection.headers };
  Object.assign(entry, {
    status,
    responseContentType: headers['Content-Type'],
    responseHeaders: headers,
    responseBody: body,
  });
  outgoing.writeHead(status, headers).end(body);
}

export function headersOf(raw: readonly string[]): Record<string, string> {
  const headers: Record<string, string> = {};
  for (let at = 0; at < raw.length; at += 2) {
    const [name = '', value = ''] = raw.slice(at);
    const text = Buffer.from(value, 'latin1').toString();
    headers[name] = name in headers ? `${headers[name]}, ${text}` : text;
  }
  return headers;
}
