/**
 * Answers GET with the files of the book and with nothing else. Text is compressed once, when it is first asked
 * for, and kept: a room of thirty then costs a laptop no more than one reader. It is gzip, since browsers take no brotli
 * over plain http.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { posix } from 'node:path';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import type { AboutFile, BookFiles } from './book-files.ts';
import { contentTypes, isText } from './content-types.ts';
import { isolationHeaders } from './isolation-headers.ts';

export interface SiteOptions {
  readonly files: BookFiles;
  /** The path of the book; begins and ends with a slash. */
  readonly base: string;
  readonly isolation: boolean;
  /** Sent with each page. */
  readonly pageHeaders: Readonly<Record<string, string>>;
}

/** The files whose names change with their content. */
const HASHED = '_astro/';
/** Below this, a file fits into a packet or two anyway. */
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
    const found = await findFile(request.url ?? '/', this.#site);
    if ('redirect' in found) {
      response.writeHead(308, { location: found.redirect, 'content-length': 0 }).end();
      return;
    }
    const { status, file, version } = found;
    const extension = posix.extname(file);
    const etag = `"${version}"`;
    // A page from the offline copy has none of the server's headers, but the browser asks for this script with each one.
    const isPage = extension === '.html' || file === 'service-worker.js';
    const headers = {
      'content-type': contentTypes[extension] ?? 'application/octet-stream',
      'cache-control': file.startsWith(HASHED) ? 'public, max-age=31536000, immutable' : 'no-cache',
      'x-content-type-options': 'nosniff',
      ...(status === 200 && { etag }),
      ...(this.#site.isolation && isHeeded(request) && isolationHeaders),
      ...(isPage && this.#site.pageHeaders),
    };
    if (status === 200 && request.headers['if-none-match'] === etag) {
      response.writeHead(304, headers).end();
      return;
    }
    const isCompressed = isText(extension) && found.bytes >= COMPRESSED_BYTES_MIN;
    const vary = isCompressed ? { vary: 'accept-encoding' } : {};
    if (isCompressed && acceptsGzip(request)) {
      const body = await this.#gzipped(file, version);
      const compressed = { 'content-encoding': 'gzip', 'content-length': body.length };
      response.writeHead(status, { ...headers, ...vary, ...compressed });
      response.end(request.method === 'HEAD' ? undefined : body);
      return;
    }
    const body =
      request.method === 'HEAD' || found.bytes === 0 ? undefined : await this.#site.files.read(file);
    response.writeHead(status, { ...headers, ...vary, 'content-length': body?.length ?? found.bytes });
    response.end(body);
  }

  #gzipped(file: string, version: string): Promise<Buffer> {
    const key = `${version} ${file}`;
    const known = this.#compressed.get(key);
    if (known) return known;
    const compressing = this.#site.files.read(file).then((content) => promisify(gzip)(content));
    compressing.catch(() => this.#compressed.delete(key));
    this.#compressed.set(key, compressing);
    return compressing;
  }
}

/** A browser isolates pages of https and of the machine itself; at any other address it only complains of the headers. */
function isHeeded({ headers }: IncomingMessage): boolean {
  return (
    headers['x-forwarded-proto'] === 'https' ||
    /^(?:localhost|[\w.-]+\.localhost|127(?:\.\d+){3}|\[::1\])(?::\d+)?$/i.test(headers.host ?? '')
  );
}

const acceptsGzip = ({ headers }: IncomingMessage): boolean =>
  /\bgzip\b(?!\s*;\s*q=0(?:\.0*)?\s*(?:,|$))/.test(String(headers['accept-encoding'] ?? ''));

type Found = ({ status: 200 | 404; file: string } & AboutFile) | { redirect: string };

/** The file that a URL means: itself, a folder's index.html, or else the page that says there is none. */
async function findFile(url: string, { files, base }: SiteOptions): Promise<Found> {
  const [pathname = '/', query] = url.split('?', 2);
  const path = decoded(pathname);
  if (`${pathname}/` === base) return { redirect: base };
  const file = posix.join('.', path?.slice(base.length) ?? '');
  if (path?.startsWith(base) && file.split('/')[0] !== '..') {
    const about = path.endsWith('/') ? undefined : await files.about(file);
    if (about) return { status: 200, file, ...about };
    const index = posix.join(file, 'index.html');
    const indexAbout = await files.about(index);
    if (indexAbout && path.endsWith('/')) return { status: 200, file: index, ...indexAbout };
    if (indexAbout)
      return {
        redirect: `${encodeURI(path).replace(/^\/+/, '/')}/${query === undefined ? '' : `?${query}`}`,
      };
  }
  const about = await files.about('404.html');
  return about
    ? { status: 404, file: '404.html', ...about }
    : { status: 404, file: 'not found', bytes: 0, version: '' };
}

/** The path with its escapes resolved; undefined if it cannot be one of ours. */
function decoded(pathname: string): string | undefined {
  try {
    const path = decodeURIComponent(pathname);
    return path.includes('\0') || path.includes('\\') ? undefined : path;
  } catch {
    return undefined; // an escape that is none: answered like any other path that does not exist
  }
}
