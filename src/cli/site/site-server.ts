/**
 * Serves the built book over http: `npm start`, the site's tests, `one-pod book` and the workshop pack all use this.
 * `serve.py` answers the same way where there is no Node.
 */
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { resolve } from 'node:path';
import { type BookFiles, filesIn } from './book-files.ts';
import { SiteFiles } from './site-files.ts';

export interface SiteServerOptions {
  /** The built book, as a folder's path or as a set of files. */
  folder: string | BookFiles;
  port: number;
  /** The name or address to listen at; undefined is every address of the machine. */
  host: string | undefined;
  /** The base path in URLs, such as `/one-pod/`. */
  base: string;
  /** Whether to send the cross-origin isolation headers. They only go to HTTPS and localhost origins. */
  isolation: boolean;
  /** Whether to fail if the port is in use, instead of trying the next one. */
  strictPort: boolean;
  /** Extra headers to send with each HTML page. */
  pageHeaders?: Readonly<Record<string, string>>;
  middleware?: Middleware;
}

/** A handler that sees each request under the base path before the static files do. */
export interface Middleware {
  /** Extra headers to send with each HTML page. */
  readonly pageHeaders: Readonly<Record<string, string>>;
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

const PORTS_TRIED_MAX = 50;
/** The timeout for receiving a request, so that a slow client can't hold a connection forever. */
const REQUEST_MS_MAX = 20_000;

export async function serve(options: SiteServerOptions): Promise<RunningServer> {
  const { host = 'localhost', folder, middleware } = options;
  const base = `/${options.base}/`.replace(/\/+/g, '/');
  const files = new SiteFiles({
    files: typeof folder === 'string' ? filesIn(resolve(folder)) : folder,
    base,
    isolation: options.isolation,
    pageHeaders: { ...options.pageHeaders, ...middleware?.pageHeaders },
  });
  const server = createServer({ requestTimeout: REQUEST_MS_MAX }, (request, response) => {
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
  });
  await listen(server, options);
  const { address, port } = server.address() as AddressInfo;
  return {
    url: `http://${host.includes(':') ? `[${host}]` : host}:${port}${base}`,
    address,
    port,
    close: () =>
      new Promise((closed) => {
        server.close(() => closed());
        server.closeAllConnections();
      }),
  };
}

async function listen(server: Server, { port, host, strictPort }: SiteServerOptions): Promise<void> {
  for (let tried = 0; ; tried++) {
    try {
      await new Promise<void>((listening, failed) => {
        server.once('error', failed);
        server.listen(port === 0 ? 0 : port + tried, host, () => {
          server.off('error', failed);
          listening();
        });
      });
      return;
    } catch (error) {
      const isInUse = error instanceof Error && 'code' in error && error.code === 'EADDRINUSE';
      if (!isInUse || strictPort || tried === PORTS_TRIED_MAX) throw error;
    }
  }
}
