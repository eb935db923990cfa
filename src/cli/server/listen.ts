/**
 * Starts the CLI's HTTP servers. They listen on loopback by default, require TLS on any other address, and
 * time out slow clients.
 */
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import {
  createSecureServer,
  type Http2ServerRequest,
  type Http2ServerResponse,
  type ServerHttp2Session,
} from 'node:http2';
import { type AddressInfo, isIPv4, isIPv6, type Server, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { TlsOptions } from 'node:tls';
import { UserError } from '../user-error.ts';

export type Request = IncomingMessage | Http2ServerRequest;
export type Response = ServerResponse | Http2ServerResponse;
export type Handler = (request: Request, response: Response) => void | Promise<void>;

export const defaultLimits = {
  /** The timeout for the TLS handshake, and separately for a request's headers. */
  headersMs: 10_000,
  /** The timeout for receiving a whole request, and for a client that has stopped reading its response. */
  requestMs: 30_000,
  /**
   * The timeout for an idle connection. It's longer than Go's 90 seconds, so Go clients never reuse a closed
   * one.
   */
  idleMs: 120_000,
  /** How long open requests get to finish when the server shuts down. */
  shutdownMs: 5_000,
  connections: 10_000,
  /** The maximum number of concurrent requests on one HTTP/2 connection. */
  streams: 1_000,
};

export type ServerLimits = Readonly<typeof defaultLimits>;

export interface ListenOptions {
  /** The address to listen on. The default is 127.0.0.1. */
  readonly host?: string | undefined;
  /** What to tell the user if `host` isn't one of this computer's addresses. */
  readonly hostAdvice?: string;
  /** The port to listen on, or 0 for any free port. */
  readonly port: number;
  /** With TLS, the server speaks HTTP/2 as well as HTTP/1.1. */
  readonly tls?: TlsOptions | undefined;
  readonly limits?: Partial<ServerLimits>;
  /** Called with server errors and with whatever the handler throws. If it throws, the request is aborted. */
  readonly onError?: (error: unknown) => void;
}

export interface Listener {
  /**
   * The server's URL, such as `https://127.0.0.1:6443`. It has the loopback address if the server listens on
   * all.
   */
  readonly url: string;
  readonly port: number;
  /** The underlying Node server, for events such as `upgrade`. */
  readonly server: Server;
  /** Stops listening, gives open requests time to finish, and closes all connections. */
  close(): Promise<void>;
}

export const isLoopback = (host: string): boolean =>
  host === 'localhost' || host === '::1' || (isIPv4(host) && host.startsWith('127.'));

/** Resolves when the user presses Ctrl+C, or the process gets SIGTERM. */
export const waitForInterrupt = (): Promise<void> =>
  new Promise((resolve) => {
    for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => resolve());
  });

/**
 * Starts a server. Rejects with a UserError if the port is in use, or if a non-loopback address has no TLS.
 */
export async function listen(options: ListenOptions, handler: Handler): Promise<Listener> {
  const { host = '127.0.0.1', tls, hostAdvice, onError = console.error } = options;
  if (!tls && !isLoopback(host))
    throw new UserError(`Other machines can reach ${host}, so the server needs TLS to listen there.`);
  const limits = { ...defaultLimits, ...options.limits };
  const server = createLimitedServer(tls, limits);
  const sockets = new Set<Socket>();
  let openRequests = 0;
  server.on('connection', (socket) => {
    sockets.add(socket);
    socket.once('close', () => sockets.delete(socket));
  });
  server.on('request', async (request: Request, response: Response) => {
    openRequests++;
    response.once('close', () => openRequests--);
    // A watch may be quiet for hours. A client is only stuck if there's something that it hasn't read.
    response.setTimeout(limits.requestMs, () => {
      if (response.writableLength > 0) response.destroy();
    });
    try {
      await handler(request, response);
    } catch (error) {
      onError(error);
      response.destroy();
    }
  });
  await once(server.listen({ port: options.port, host, backlog: 4096 }), 'listening').catch(
    (error: NodeJS.ErrnoException) => {
      const isUnknownHost = error.syscall === 'getaddrinfo' || error.code === 'EADDRNOTAVAIL';
      throw new UserError(
        error.code === 'EADDRINUSE'
          ? `Port ${options.port} is already in use. Stop the program that uses it, or choose another port with --port.`
          : `Couldn't listen on ${host}: ${error.message}${isUnknownHost && hostAdvice ? `\n${hostAdvice}` : ''}`,
      );
    },
  );
  server.on('error', onError);
  const { port } = server.address() as AddressInfo;
  const reachable = host === '0.0.0.0' || host === '::' ? '127.0.0.1' : host;
  return {
    url: `${tls ? 'https' : 'http'}://${isIPv6(reachable) ? `[${reachable}]` : reachable}:${port}`,
    port,
    server,
    async close() {
      server.close();
      const deadline = performance.now() + limits.shutdownMs;
      do await sleep(10);
      while (openRequests > 0 && performance.now() < deadline);
      for (const socket of sockets) socket.destroy();
    },
  };
}

function createLimitedServer(tls: TlsOptions | undefined, limits: ServerLimits): Server {
  const server = tls
    ? createSecureServer({
        ...tls,
        allowHTTP1: true,
        noDelay: true,
        handshakeTimeout: limits.headersMs,
        settings: { maxConcurrentStreams: limits.streams },
        // In megabytes. With Node's default of 10, one large response makes the connection refuse other
        // requests.
        maxSessionMemory: 256,
      }).on('session', (session) => closeWhenIdle(session, limits))
    : createServer();
  return Object.assign(server, {
    maxConnections: limits.connections,
    headersTimeout: limits.headersMs,
    requestTimeout: limits.requestMs,
    keepAliveTimeout: limits.idleMs,
    connectionsCheckingInterval: limits.headersMs / 10,
  });
}

/** Applies the idle and request timeouts to an HTTP/2 session, because Node's own only cover HTTP/1.1. */
function closeWhenIdle(session: ServerHttp2Session, limits: ServerLimits): void {
  const closeIn = (ms: number) => setTimeout(() => session.destroy(), ms).unref();
  let idleTimer = closeIn(limits.headersMs);
  let streams = 0;
  session.once('close', () => clearTimeout(idleTimer));
  session.on('stream', (stream) => {
    streams++;
    clearTimeout(idleTimer);
    const requestTimer = setTimeout(
      () => stream.state.remoteClose || stream.destroy(),
      limits.requestMs,
    ).unref();
    stream.once('close', () => {
      clearTimeout(requestTimer);
      if (--streams === 0 && !session.destroyed) idleTimer = closeIn(limits.idleMs);
    });
  });
}
