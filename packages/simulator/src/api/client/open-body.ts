/** Streaming HTTP responses, such as a watch that a client requests by its URL. */
import { goJson } from '../encoding/go-values.ts';
import { StatusError } from '../status.ts';
import type { ApiRequest, ApiResponse, Transport, Watch } from './client.ts';
import type { OutputStream } from './pod-streams.ts';

/** A response's body that arrives piece by piece. */
export interface OpenBody {
  /** Waits for the next piece. Returns undefined when the server has ended the response. */
  read(): Promise<string | undefined>;
  close(): void;
}

const RESOURCES = /^\/(?:api|apis\/[^/]+)\/[^/]+\/(.+?)\/?$/;
const COLLECTION = /^(?:namespaces\/[^/]+\/(?!status$|finalize$))?[^/]+$/;

/** Whether the API server will treat the request as a watch. `?watch=true` has no effect on a single object's path. */
export function isWatch({ method, path, query }: ApiRequest): boolean {
  const rest = RESOURCES.exec(path)?.[1] ?? '';
  const asks = query?.watch !== undefined && !/^(false|0)$/i.test(query.watch);
  return method === 'GET' && (rest.startsWith('watch/') || (asks && COLLECTION.test(rest)));
}

/** Turns a watch into a streaming body, with one line of JSON for each event. */
export const bodyOfWatch = (watch: Watch): OpenBody => ({
  read: () => watch.events.receive().then((event) => event && `${goJson(event, '', false)}\n`),
  close: () => watch.stop(),
});

/** Sends any request. For a watch or a followed log, the response's text comes through `open`. */
export async function send(
  transport: Transport,
  request: ApiRequest,
): Promise<ApiResponse & { readonly open?: OpenBody }> {
  if (!isWatch(request)) {
    const response = await transport.roundTrip(request);
    const log = response.body as OutputStream | undefined;
    if (!log?.output?.receive) return response;
    const read = async (): Promise<string | undefined> => (await log.output.receive())?.text;
    return { ...response, body: '', open: { read, close: () => log.close() } };
  }
  const headers = { 'content-type': 'application/json' };
  try {
    return { status: 200, headers, body: '', open: bodyOfWatch(await transport.watch(request)) };
  } catch (error) {
    if (!(error instanceof StatusError)) throw error;
    return { status: error.status.code, headers, body: error.status };
  }
}

/** Yields the pieces of a body, and then closes the body, even if the caller stops early. */
export async function* readChunks(
  body: OpenBody,
  read: OpenBody['read'] = body.read,
): AsyncGenerator<string> {
  try {
    for (let text = await read(); text !== undefined; text = await read()) yield text;
  } finally {
    body.close();
  }
}
