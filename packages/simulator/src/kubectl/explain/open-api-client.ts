/** Gets the server's OpenAPI documents. Source: k8s.io/client-go/openapi, cli-runtime's query_param_verifier_v3.go. */

import { apiPathOf } from '../../api/group-version.ts';
import { isFailure } from '../errors/printed-error.ts';
import { cacheOf } from '../rest/local-machine.ts';
import { accept } from '../rest/media-types.ts';
import type { Session } from '../session.ts';

type Index = Readonly<Record<string, { readonly serverRelativeURL: string }>>;

/** Caches each command's responses by URL, so that it never requests the same document twice. */
const responseCache = new WeakMap<Session, Map<string, unknown>>();

async function fetchOnce<T>(session: Session, url: string, mediaType: string): Promise<T> {
  const known = responseCache.get(session) ?? new Map<string, unknown>();
  responseCache.set(session, known);
  const [path = '', hash] = url.split('?hash=');
  if (!known.has(url)) {
    const query = { ...(hash && { hash }), timeout: '32s' };
    const body = await session.request({
      method: 'GET',
      path,
      query,
      accept: mediaType,
      client: 'discovery',
    });
    // Parse the list of documents at `/openapi/v3` here, because it's JSON that's sent as plain text.
    known.set(url, typeof body === 'string' && body.startsWith('{') ? JSON.parse(body) : body);
  }
  return known.get(url) as T;
}

async function urlOf(session: Session, apiVersion: string): Promise<string | undefined> {
  const index = await fetchOnce<{ paths?: Index } | undefined>(session, '/openapi/v3', accept.any);
  return index?.paths?.[apiPathOf(apiVersion)]?.serverRelativeURL;
}

export async function servesOpenApiV3(session: Session): Promise<boolean> {
  try {
    await urlOf(session, 'v1');
    return true;
  } catch (error) {
    if (isFailure(error)) return false;
    throw error;
  }
}

/**
 * Fetches the OpenAPI v3 document for an API version. Returns undefined if the server doesn't have that
 * version.
 */
export async function fetchOpenApiDocument<T>(session: Session, apiVersion: string): Promise<T | undefined> {
  const url = await urlOf(session, apiVersion);
  return url === undefined ? undefined : fetchOnce<T>(session, url, accept.json);
}

/**
 * Makes sure that an API version's document is cached. Its URL has a hash, so a cached one is never stale.
 * Returns whether the server has this version, or undefined if a request fails.
 */
export async function cacheOpenApi(session: Session, apiVersion: string): Promise<boolean | undefined> {
  const { hasOpenApi, responses } = cacheOf(session);
  try {
    const url = await urlOf(session, apiVersion);
    // With `-v=6`, kubectl also logs cache hits, so make the request anyway.
    if (url && (session.flags.int('v') >= 6 || (!hasOpenApi && !responses.has(url.replace(/\?.*/, '')))))
      await fetchOnce(session, url, accept.json);
    return url !== undefined;
  } catch (error) {
    if (isFailure(error)) return undefined;
    throw error;
  }
}

/**
 * Makes sure that the OpenAPI v2 document is cached. kubectl falls back on it if v3 doesn't describe a kind.
 */
export async function cacheOpenApiV2(session: Session): Promise<void> {
  const { hasOpenApi, responses } = cacheOf(session);
  const isReachable = responseCache.get(session)?.has('/openapi/v3') ?? true;
  if (!isReachable || (!hasOpenApi && !responses.has('/openapi/v2'))) await fetchOpenApiV2(session);
}

/** Fetches the OpenAPI v2 document, as protobuf bytes. */
export const fetchOpenApiV2 = (session: Session): Promise<unknown> =>
  fetchOnce(session, '/openapi/v2', 'application/com.github.proto-openapi.spec.v2@v1.0+protobuf');
