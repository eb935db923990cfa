/** Formats a request the way Go's client sends it. */

import { goJson } from '../encoding/go-values.ts';
import type { ApiRequest } from './client.ts';

/** Escapes a text for a URL's query, like Go's `url.QueryEscape`. */
export const escapeQuery = (text: string): string =>
  encodeURIComponent(text)
    .replace(/[!'()*]/g, (char) => `%${char.charCodeAt(0).toString(16).toUpperCase()}`)
    .replaceAll('%20', '+');

/** The request's path followed by its query, with the parameters sorted by name. */
export function requestTarget({ path, query, repeatedQuery }: ApiRequest): string {
  const search = Object.entries({ ...query, ...repeatedQuery })
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([name, values]) => [values].flat().map((value) => `${escapeQuery(name)}=${escapeQuery(value)}`))
    .join('&');
  return search ? `${path}?${search}` : path;
}

/** The request's body as text. As in Go's client, the JSON ends with a line break unless it's a patch. */
export function requestBody({ body, bodyText, headers }: ApiRequest): string | undefined {
  if (bodyText !== undefined || body === undefined) return bodyText;
  return goJson(body, '', false) + (headers?.['content-type']?.endsWith('patch+json') ? '' : '\n');
}
