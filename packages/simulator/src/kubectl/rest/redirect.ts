/** Follows redirects on the same server. Source: Go's net/http, `redirectBehavior`. */

import type { ApiRequest, ApiResponse } from '../../api/client/client.ts';
import { splitTarget } from '../../api/client/request-target.ts';
import { requestTarget } from '../../api/client/request-text.ts';
import { parseServer } from './server-url.ts';

export const REDIRECTS_MAX = 10;

/** Returns the next request if the response is a redirect. Only 307 and 308 keep the method and the body. */
export function buildRedirectRequest(
  request: ApiRequest,
  { status, headers: { location = '' } }: ApiResponse,
  server: string,
): ApiRequest | undefined {
  if (![301, 302, 303, 307, 308].includes(status)) return undefined;
  const { origin } = parseServer(server);
  const target = String(location).replace(origin, '');
  if (!target.startsWith('/')) return undefined;
  const headers: Record<string, string> = { ...request.headers, referer: origin + requestTarget(request) };
  if (status >= 307) return { ...request, ...splitTarget(target), repeatedQuery: {}, headers };
  delete headers['content-type'];
  return { method: 'GET', ...splitTarget(target), headers };
}
