/** A request as Go writes it. */

import type { ApiRequest } from '../../api/client.ts';
import { goJson } from '../../api/go-values.ts';

const escaped = (text: string): string =>
  encodeURIComponent(text)
    .replace(/[!'()*]/g, (char) => `%${char.charCodeAt(0).toString(16).toUpperCase()}`)
    .replaceAll('%20', '+');

/** The path and the query, which is sorted by name. */
export function requestTarget({ path, query, repeatedQuery }: ApiRequest): string {
  const search = Object.entries({ ...query, ...repeatedQuery })
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([name, values]) => [values].flat().map((value) => `${escaped(name)}=${escaped(value)}`))
    .join('&');
  return search ? `${path}?${search}` : path;
}

/** Objects end with a line break, and patches don't. */
export function requestBody({ body, bodyText, headers }: ApiRequest): string | undefined {
  if (bodyText !== undefined || body === undefined) return bodyText;
  return goJson(body, '', false) + (headers?.['content-type']?.endsWith('patch+json') ? '' : '\n');
}

export interface ServerUrl {
  readonly scheme: string;
  readonly host: string;
  readonly port: string;
  /** `https://172.18.0.2:6443`. */
  readonly origin: string;
  /** What goes before every path. */
  readonly prefix: string;
}

export function parseServer(server: string): ServerUrl {
  const [, origin = '', scheme = 'http', host = '', port = scheme === 'https' ? '443' : '80', prefix = ''] =
    /^((?:([a-z\d]+):\/\/)?([^/]*?)(?::(\d+))?)(\/.*)?$/s.exec(server) ?? [];
  return { scheme, host, port, origin, prefix };
}

/** The address that a server has after its name is looked up. */
export const addressOf = ({ host, port }: ServerUrl): string =>
  `${host === 'localhost' ? '127.0.0.1' : host}:${port}`;
