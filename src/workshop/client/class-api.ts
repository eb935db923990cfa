/** Sends requests to the class server. class-requests.ts lists the routes. */

const api = new URL(import.meta.env.DEV ? '/class/api/' : '../class/api/', import.meta.url);
/** The request timeout. On a bad network, a request could hang forever and block those queued behind it. */
const REQUEST_MS_MAX = 20_000;
/**
 * The largest body to send with `keepalive`, which lets a request outlive its page. Browsers reject large
 * ones.
 */
const KEPT_ALIVE_CHARS_MAX = 16_000;

/** Returns the absolute URL for a path in the book, such as `3-handoff/score/`. */
export const bookUrl = (path: string): string => new URL(`../../${path}`, api).href;

const headersWith = (token: string | undefined): Record<string, string> => ({
  'content-type': 'application/json',
  ...(token && { authorization: `Bearer ${token}` }),
});

/**
 * Sends a request, with `value` as its JSON body. Resolves to undefined on a network error or a timeout.
 * @param token a participant's token, or the instructor's key
 */
export function sendClassRequest(
  method: string,
  path: string,
  token?: string,
  value?: object,
): Promise<Response | undefined> {
  const body = value ? JSON.stringify(value) : null;
  return fetch(new URL(path, api), {
    method,
    headers: headersWith(token),
    body,
    keepalive: body !== null && body.length <= KEPT_ALIVE_CHARS_MAX,
    signal: AbortSignal.timeout(REQUEST_MS_MAX),
  }).catch(() => undefined);
}

/**
 * Opens a participant's event stream, which lasts until `signal` aborts. Resolves to undefined on a network
 * error.
 */
export const openStream = (token: string, signal: AbortSignal): Promise<Response | undefined> =>
  fetch(new URL('stream', api), { method: 'POST', headers: headersWith(token), body: '{}', signal }).catch(
    () => undefined,
  );

/** Returns the error message for a failed request. */
export async function readErrorMessage(response: Response | undefined): Promise<string> {
  const body = (await response?.json().catch(() => undefined)) as { error?: string } | undefined;
  return body?.error ?? 'The instructor’s computer isn’t responding.';
}

export async function getJson<Value>(path: string, token?: string): Promise<Value | { error: string }> {
  const response = await sendClassRequest('GET', path, token);
  const value = response?.ok ? await response.json().catch(() => undefined) : undefined;
  return value ?? { error: await readErrorMessage(response) };
}
