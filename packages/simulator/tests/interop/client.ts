/** A plain HTTP/2 client of an API server. It makes its own certificates, with the CA in the server's folder. */

import { once } from 'node:events';
import {
  type ClientHttp2Session,
  type ClientHttp2Stream,
  connect,
  type IncomingHttpHeaders,
  type OutgoingHttpHeaders,
} from 'node:http2';
import { type ConnectionOptions, connect as connectTls, type TLSSocket } from 'node:tls';
import { issueClientCertificate, loadOrCreateAuthority } from '../../node/certificates.ts';
import type { KubeObject } from '../../src/api/object.ts';
import { readObject } from '../../src/api/protobuf/envelope.ts';

export interface ServerAddress {
  readonly url: string;
  readonly folder: string;
}

export const ADMINISTRATOR = 'kubernetes-admin';
export const PROTOBUF = 'application/vnd.kubernetes.protobuf';

export interface OpenResponse {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly stream: ClientHttp2Stream;
}

/** The object in a body, or an empty one if it's neither JSON nor protobuf. */
export function objectIn<T = KubeObject>(bytes: Buffer, type = ''): T {
  if (bytes.length === 0) return {} as T;
  if (type === PROTOBUF) return readObject(bytes).object as T;
  return type.startsWith('application/json') ? JSON.parse(String(bytes)) : ({} as T);
}

/** Reads a whole stream. Node's `buffer()` would reject if the stream had already closed. */
export async function readStream(stream: ClientHttp2Stream): Promise<Buffer> {
  const parts: Buffer[] = [];
  stream.on('data', (part: Buffer) => parts.push(part));
  if (!stream.destroyed) await once(stream, 'close');
  return Buffer.concat(parts);
}

export class Client {
  readonly url: string;
  readonly tls: ConnectionOptions;
  #session: ClientHttp2Session | undefined;

  /** Creates a client with a certificate for `user`, or an anonymous one if `user` is empty. */
  static async of({ url, folder }: ServerAddress, user = ADMINISTRATOR): Promise<Client> {
    const authority = await loadOrCreateAuthority(folder);
    const groups = user === ADMINISTRATOR ? ['system:masters'] : [];
    return new Client(url, {
      ca: authority.cert,
      ...(user && (await issueClientCertificate(authority, user, groups))),
    });
  }

  constructor(url: string, tls: ConnectionOptions) {
    this.url = url;
    this.tls = tls;
  }

  /** Sends a request, and resolves as soon as the response headers arrive. */
  open(
    method: string,
    path: string,
    body?: unknown,
    headers: OutgoingHttpHeaders = {},
  ): Promise<OpenResponse> {
    // Ignore the session's errors, because each of its requests gets them too.
    if (this.#session?.destroyed !== false)
      this.#session = connect(this.url, { ...this.tls, maxSessionMemory: 256 }).on('error', () => {});
    const content = typeof body === 'string' || body instanceof Uint8Array ? body : JSON.stringify(body);
    const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json';
    const stream = this.#session.request(
      { ':method': method, ':path': path, 'content-type': type, ...headers },
      { endStream: false },
    );
    return new Promise((resolve, reject) => {
      const closed = (): void => reject(new Error(`${method} ${path} got no response.`));
      stream.on('error', reject).once('close', closed).end(content);
      stream.once('response', (received) =>
        resolve({
          status: Number(received[':status']),
          headers: received,
          stream: stream.off('close', closed),
        }),
      );
    });
  }

  async send<T = KubeObject>(...request: Parameters<Client['open']>) {
    const { status, headers, stream } = await this.open(...request);
    const bytes = await readStream(stream);
    return { status, headers, bytes, object: objectIn<T>(bytes, headers['content-type']) };
  }

  async get<T = KubeObject>(path: string): Promise<T> {
    return (await this.send<T>('GET', path)).object;
  }

  /** Opens a raw TLS connection, for HTTP/1.1. An error closes it silently. */
  socket(): TLSSocket {
    const port = Number(new URL(this.url).port);
    return connectTls({ host: '127.0.0.1', port, ...this.tls }).on('error', () => {});
  }

  /** Sends an HTTP/1.1 upgrade request on a new connection, and returns the socket. */
  upgrade(method: string, path: string, headers: IncomingHttpHeaders): TLSSocket {
    const lines = Object.entries({ host: 'localhost', connection: 'Upgrade', ...headers }).map((pair) =>
      pair.join(': '),
    );
    const socket = this.socket();
    socket.write([`${method} ${path} HTTP/1.1`, ...lines, '', ''].join('\r\n'));
    return socket;
  }

  close(): void {
    this.#session?.destroy();
  }
}
