/** Requests to the server of a class. class-requests.ts lists them. */

const api = new URL(import.meta.env.DEV ? '/class/api/' : '../class/api/', import.meta.url);
/** On a bad network, a request can hang forever, and the next one waits for it. */
const REQUEST_MS_MAX = 20_000;
/** A short request outlives its page. Browsers refuse that for long ones. */
const KEPT_ALIVE_CHARS_MAX = 16_000;

/** The address of a page, such as `3-handoff/score/`. */
export const bookAddress = (path: string): string => new URL(`../../${path}`, api).href;

const headersWith = (token: string | undefined): Record<string, string> => ({
  'content-type': 'application/json',
  ...(token && { authorization: `Bearer ${token}` }),
});

/**
 * Undefined if the server doesn't answer.
 * @param token a participant's token, or the instructor's key
 */
export function askServer(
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

/** Its response stays open until `signal` aborts. Undefined if the server doesn't answer. */
export const openStream = (token: string, signal: AbortSignal): Promise<Response | undefined> =>
  fetch(new URL('stream', api), { method: 'POST', headers: headersWith(token), body: '{}', signal }).catch(
    () => undefined,
  );

/** Why a request failed, as a sentence. */
export async function errorIn(response: Response | undefined): Promise<string> {
  const body = (await response?.json().catch(() => undefined)) as { error?: string } | undefined;
  return body?.error ?? 'The instructor’s computer isn’t responding.';
}

export async function getJson<Value>(path: string, token?: string): Promise<Value | { error: string }> {
  const response = await askServer('GET', path, token);
  const value = response?.ok ? await response.json().catch(() => undefined) : undefined;
  return value ?? { error: await errorIn(response) };
}
