/** Which responses the API server compresses. Source: k8s.io/apiserver/pkg/endpoints/handlers/responsewriters. */

import type { Header } from '../http2/header-table.ts';
import type { RequestStep, ResponseStep } from './http-steps.ts';

const COMPRESSED_FROM_BYTES = 128 * 1024 + 1;

/**
 * Whether the API server compresses this body. `/metrics` and `/openapi/v2` have their own handlers, with no
 * minimum size.
 */
function shouldCompress(path: string, { length }: Uint8Array): boolean {
  if (path === '/metrics' || path === '/openapi/v2') return length > 0;
  return /^\/apis?(\/|$)/.test(path) && length >= COMPRESSED_FROM_BYTES;
}

export async function compressIfNeeded<T extends ResponseStep>(
  request: RequestStep,
  response: T,
): Promise<T> {
  const { headers, body } = response;
  const [path = ''] = request.target.split('?');
  const isWanted = request.headers.some(
    ([name, value]) => name === 'accept-encoding' && value.includes('gzip'),
  );
  const isEncoded = headers.some(([name]) => name === 'content-encoding');
  if (!isWanted || isEncoded || !body || !shouldCompress(path, body)) return response;
  const vary: Header[] = path === '/metrics' ? [] : [['vary', 'Accept-Encoding']];
  const all: Header[] = [['content-encoding', 'gzip'], ...vary, ...headers];
  return {
    ...response,
    headers: all.sort(([a], [b]) => Number(a > b) - Number(a < b)),
    body: (await import('./gzip.ts')).gzip(body),
  };
}
