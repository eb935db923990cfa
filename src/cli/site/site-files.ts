/**
 * Serves the book's static files. Each is compressed on its first request and then cached, so a laptop can
 * serve a whole class. Uses gzip, because browsers don't accept brotli over plain HTTP. A library such as
 * sirv only serves a folder, and the book's files can also come from an archive, or be generated.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { posix } from 'node:path';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import type { BookFileInfo, BookFiles } from './book-files.ts';
import { contentTypes, isCompressible } from './content-types.ts';
import { isolationHeaders } from './isolation-headers.ts';

export interface SiteOptions {
  readonly files: BookFiles;
  /** The book's base path in URLs, with a leading and a trailing slash. */
  readonly base: string;
  readonly isolation: boolean;
  /** Extra headers to send with each HTML page. */
  readonly pageHeaders: Readonly<Record<string, string>>;
}

/** Matches the files with a content hash in their paths, which browsers may cache forever. */
const HASHED_FILE = /^(?:_astro|runtime)\//;
/** Smaller files aren't compressed, because they fit into a packet or two anyway. */
const COMPRESSED_BYTES_MIN = 1_000;

export class SiteFiles {
  readonly #site: SiteOptions;
  readonly #compressed = new Map<string, Promise<Buffer>>();

  constructor(site: SiteOptions) {
    this.#site = site;
  }

  async answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    if (request.method !== 'GET' && request.method !== 'HEAD') {
      response.writeHead(405, { allow: 'GET, HEAD', 'content-length': 0 }).end();
      return;
    }
    const lookup = await findFile(request.url ?? '/', this.#site);
    if ('redirect' in lookup) {
      response.writeHead(308, { location: lookup.redirect, 'content-length': 0 }).end();
      return;
    }
    const { status, file, version } = lookup;
    const extension = posix.extname(file);
    const etag = `"${version}"`;
    // The service worker gets the page headers too. A page from the offline cache doesn't reach the server,
    // but the browser still requests this script for it.
    const isPage = extension === '.html' || file === 'service-worker.js';
    const headers = {
      'content-type': contentTypes[extension] ?? 'application/octet-stream',
      'cache-control': HASHED_FILE.test(file) ? 'public, max-age=31536000, immutable' : 'no-cache',
      'x-content-type-options': 'nosniff',
      ...(status === 200 && { etag }),
      ...(this.#site.isolation && isSecureOrigin(request) && isolationHeaders),
      ...(isPage && this.#site.pageHeaders),
    };
    if (status === 200 && request.headers['if-none-match'] === etag) {
      response.writeHead(304, headers).end();
      return;
    }
    const isCompressed = isCompressible(extension) && lookup.bytes >= COMPRESSED_BYTES_MIN;
    const vary = isCompressed ? { vary: 'accept-encoding' } : {};
    if (isCompressed && acceptsGzip(request)) {
      const body = await this.#gzipped(file, version);
      const compressed = { 'content-encoding': 'gzip', 'content-length': body.length };
      response.writeHead(status, { ...headers, ...vary, ...compressed });
      response.end(request.method === 'HEAD' ? undefined : body);
      return;
    }
    const body =
      request.method === 'HEAD' || lookup.bytes === 0 ? undefined : await this.#site.files.read(file);
    response.writeHead(status, { ...headers, ...vary, 'content-length': body?.length ?? lookup.bytes });
    response.end(body);
  }

  #gzipped(file: string, version: string): Promise<Buffer> {
    const key = `${version} ${file}`;
    const cached = this.#compressed.get(key);
    if (cached) return cached;
    const compressing = this.#site.files.read(file).then((content) => promisify(gzip)(content));
    compressing.catch(() => this.#compressed.delete(key));
    this.#compressed.set(key, compressing);
    return compressing;
  }
}

/**
 * Whether the request is over HTTPS or to localhost. Elsewhere, browsers ignore the isolation headers and
 * warn.
 */
function isSecureOrigin({ headers }: IncomingMessage): boolean {
  return (
    headers['x-forwarded-proto'] === 'https' ||
    /^(?:localhost|[\w.-]+\.localhost|127(?:\.\d+){3}|\[::1\])(?::\d+)?$/i.test(headers.host ?? '')
  );
}

const acceptsGzip = ({ headers }: IncomingMessage): boolean =>
  /\bgzip\b(?!\s*;\s*q=0(?:\.0*)?\s*(?:,|$))/.test(String(headers['accept-encoding'] ?? ''));

type FileLookup = ({ status: 200 | 404; file: string } & BookFileInfo) | { redirect: string };

/**
 * Resolves a URL to a file, a folder's index.html, a redirect that adds a trailing slash, or the 404 page.
 */
async function findFile(url: string, { files, base }: SiteOptions): Promise<FileLookup> {
  const [pathname = '/', query] = url.split('?', 2);
  const path = decodePath(pathname);
  if (`${pathname}/` === base) return { redirect: base };
  const file = posix.join('.', path?.slice(base.length) ?? '');
  if (path?.startsWith(base) && file.split('/')[0] !== '..') {
    const about = path.endsWith('/') ? undefined : await files.stat(file);
    if (about) return { status: 200, file, ...about };
    const index = posix.join(file, 'index.html');
    const indexAbout = await files.stat(index);
    if (indexAbout && path.endsWith('/')) return { status: 200, file: index, ...indexAbout };
    if (indexAbout)
      return {
        redirect: `${encodeURI(path).replace(/^\/+/, '/')}/${query === undefined ? '' : `?${query}`}`,
      };
  }
  const about = await files.stat('404.html');
  return about
    ? { status: 404, file: '404.html', ...about }
    : { status: 404, file: 'not found', bytes: 0, version: '' };
}

/** Percent-decodes a path. Returns undefined if it's malformed, or contains a NUL or a backslash. */
function decodePath(pathname: string): string | undefined {
  try {
    const path = decodeURIComponent(pathname);
    return path.includes('\0') || path.includes('\\') ? undefined : path;
  } catch {
    return undefined; // A malformed escape gets a 404.
  }
}
