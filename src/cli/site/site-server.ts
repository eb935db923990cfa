/**
 * Serves the built book over http: `npm start`, the site's tests, `one-pod book` and the workshop pack all use this.
 * `serve.py` answers the same way where there is no Node.
 */
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { resolve } from 'node:path';
import { type BookFiles, filesIn } from './book-files.ts';
import { type ListenOptions, listen } from './listen.ts';
import { SiteFiles } from './site-files.ts';

export interface SiteServerOptions extends ListenOptions {
  /** The built book, as a folder's path or as a set of files. */
  folder: string | BookFiles;
  /** The base path in URLs, such as `/one-pod/`. */
  base: string;
  /** Whether to send the cross-origin isolation headers. They only go to HTTPS and localhost origins. */
  isolation: boolean;
  /** Extra headers to send with each HTML page. */
  pageHeaders?: Readonly<Record<string, string>>;
  middleware?: Middleware;
}

/** A handler that sees each request under the base path before the static files do. */
export interface Middleware {
  /**
   * Resolves to true if it has handled the request. `path` is relative to the base path, with no leading
   * slash.
   */
  answer(request: IncomingMessage, response: ServerResponse, path: string): Promise<boolean>;
}

export interface RunningServer {
  /** The URL of the title page. */
  url: string;
  /** The IP address that it listens on. */
  address: string;
  port: number;
  close(): Promise<void>;
}

/** The timeout for receiving a request, so that a slow client can't hold a connection forever. */
const REQUEST_MS_MAX = 20_000;

export async function serve(options: SiteServerOptions): Promise<RunningServer> {
  const { host = 'localhost', folder, middleware } = options;
  const base = `/${options.base}/`.replace(/\/+/g, '/');
  const files = new SiteFiles({
    files: typeof folder === 'string' ? filesIn(resolve(folder)) : folder,
    base,
    isolation: options.isolation,
    pageHeaders: options.pageHeaders ?? {},
  });
  const onRequest = (request: IncomingMessage, response: ServerResponse): void => {
    const path = (request.url ?? '/').split('?', 1)[0] ?? '/';
    const handleRequest = async (): Promise<void> => {
      const isHandled =
        path.startsWith(base) && (await middleware?.answer(request, response, path.slice(base.length)));
      if (!isHandled) await files.answer(request, response);
    };
    handleRequest().catch((error: unknown) => {
      console.error(error);
      if (!response.headersSent) response.writeHead(500);
      response.end();
    });
  };
  const servers = await listen(() => createServer({ requestTimeout: REQUEST_MS_MAX }, onRequest), options);
  const { address, port } = servers[0].address() as AddressInfo;
  return {
    url: `http://${host.includes(':') ? `[${host}]` : host}:${port}${base}`,
    address,
    port,
    async close() {
      await Promise.all(servers.map(closeServer));
    },
  };
}

const closeServer = (server: Server): Promise<void> =>
  new Promise((closed) => {
    server.close(() => closed());
    server.closeAllConnections();
  });
