/**
 * Serves the built book over http: `npm start`, the site's tests, `one-pod book` and the workshop pack all use this.
 * `serve.py` answers the same way where there is no Node.
 */
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { resolve } from 'node:path';
import { type BookFiles, filesIn } from './book-files.ts';
import { SiteFiles } from './site-files.ts';

export interface ServeOptions {
  /** Its path, or its files. */
  folder: string | BookFiles;
  port: number;
  /** The name or address to listen at; undefined is every address of the machine. */
  host: string | undefined;
  /** The path under which the book lies, as it may on a server that has other things too. */
  base: string;
  /** Whether the pages are cross-origin isolated, where a browser heeds it. */
  isolation: boolean;
  /** Whether a taken port is an error; otherwise the next free one is taken. */
  strictPort: boolean;
  /** Sent with each page. */
  pageHeaders?: Readonly<Record<string, string>>;
  /** What answers beside the files. */
  beside?: Beside;
}

/** More than files, below the book's path. */
export interface Beside {
  /** Sent with each page. */
  readonly pageHeaders: Readonly<Record<string, string>>;
  /** Answers a request that is its own, and says so; `path` is below the book's, without a slash before it. */
  answer(request: IncomingMessage, response: ServerResponse, path: string): Promise<boolean>;
}

export interface RunningServer {
  /** The address of the first page. */
  url: string;
  /** The IP address that it listens on. */
  address: string;
  port: number;
  close(): Promise<void>;
}

const PORTS_TRIED_MAX = 50;
/** Who is slower than this at asking only holds a connection. */
const REQUEST_MS_MAX = 20_000;

export async function serve(options: ServeOptions): Promise<RunningServer> {
  const { host = 'localhost', folder, beside } = options;
  const base = `/${options.base}/`.replace(/\/+/g, '/');
  const files = new SiteFiles({
    files: typeof folder === 'string' ? filesIn(resolve(folder)) : folder,
    base,
    isolation: options.isolation,
    pageHeaders: { ...options.pageHeaders, ...beside?.pageHeaders },
  });
  const server = createServer({ requestTimeout: REQUEST_MS_MAX }, (request, response) => {
    const path = (request.url ?? '/').split('?', 1)[0] ?? '/';
    const answered = async (): Promise<void> => {
      const isBesides =
        path.startsWith(base) && (await beside?.answer(request, response, path.slice(base.length)));
      if (!isBesides) await files.answer(request, response);
    };
    answered().catch((error: unknown) => {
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

async function listen(server: Server, { port, host, strictPort }: ServeOptions): Promise<void> {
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
      const taken = error instanceof Error && 'code' in error && error.code === 'EADDRINUSE';
      if (!taken || strictPort || tried === PORTS_TRIED_MAX) throw error;
    }
  }
}
