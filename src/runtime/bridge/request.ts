/** Turns a request of Node's HTTP/1.1 or HTTP/2 server into plain data for the engine. */
import type { IncomingMessage } from 'node:http';
import type { Http2ServerRequest } from 'node:http2';
import type { Readable } from 'node:stream';
import type { ApiRequest, OutsideRequest } from '#engine';
import { decodedText } from './decoded-text.ts';

export type Incoming = IncomingMessage | Http2ServerRequest;

/** One more than the API server's limit (decoding/decode.ts), so that it rejects the body in its own words. */
const BODY_BYTES_READ_MAX = 3 * 1024 * 1024 + 1;

export function messageOf(request: ApiRequest, body?: Buffer): OutsideRequest {
  const { 'user-agent': agent = '', 'content-type': type = '' } = request.headers ?? {};
  const client = agent.startsWith('kubectl/') ? 'kubectl' : 'program';
  if (!body?.length) return { request, client };
  if (type.startsWith('application/vnd.kubernetes.protobuf'))
    return { request, client, base64Body: body.toString('base64') };
  // YAML may be in UTF-16, JSON may not. A body that was cut off must stay too large.
  const mayBeUtf16 = type.includes('yaml') && body.length < BODY_BYTES_READ_MAX;
  return { request: { ...request, bodyText: mayBeUtf16 ? decodedText(body) : body.toString() }, client };
}

export function requestOf({ method, url = '/', rawHeaders }: Incoming): ApiRequest {
  const question = url.indexOf('?');
  const path = question < 0 ? url : url.slice(0, question);
  const query = [...new URLSearchParams(url.slice(path.length))];
  const headers = rawHeaders.flatMap((name, index): [string, string][] =>
    index % 2 === 0 && !name.startsWith(':') ? [[name.toLowerCase(), rawHeaders[index + 1] ?? '']] : [],
  );
  return {
    method: method as ApiRequest['method'],
    path,
    ...single('query', 'repeatedQuery', byName(PROXIED.test(path) ? query : query.map(withPlainBoolean))),
    ...single('headers', 'repeatedHeaders', byName(headers)),
  };
}

const BOOLEANS =
  /^(?:watch|allowWatchBookmarks|sendInitialEvents|force|follow|previous|timestamps|std(?:in|out|err)|tty)$/;
const PROXIED = /\/(?:pods|services|nodes)\/[^/]+\/proxy/;

/** Python's client writes `True`. For the API, all values are true except `0` and `false`. */
const withPlainBoolean = ([name, value]: [string, string]): [string, string] => [
  name,
  BOOLEANS.test(name) ? String(!/^(?:0|false)$/i.test(value)) : value,
];

function byName(pairs: Iterable<[string, string]>): [string, string[]][] {
  const all = new Map<string, string[]>();
  for (const [name, value] of pairs) {
    const values = all.get(name) ?? [];
    values.push(value);
    all.set(name, values);
  }
  return [...all];
}

/** First values under one name, and all values of what is there more than once under the other. */
function single<First extends string, All extends string>(
  first: First,
  all: All,
  entries: readonly (readonly [string, readonly string[]])[],
): Partial<Record<First, Record<string, string>> & Record<All, Record<string, readonly string[]>>> {
  const repeated = entries.filter(([, values]) => values.length > 1);
  const found: Record<string, unknown> = {
    ...(entries.length > 0 && {
      [first]: Object.fromEntries(entries.map(([name, [value = '']]) => [name, value])),
    }),
    ...(repeated.length > 0 && { [all]: Object.fromEntries(repeated) }),
  };
  return found as ReturnType<typeof single<First, All>>;
}

/** The body, or its beginning if it's too large. Undefined if the client went away before its end. */
export function readBody(incoming: Readable): Promise<Buffer | undefined> {
  return new Promise((resolve) => {
    const parts: Buffer[] = [];
    let bytes = 0;
    const done = (): void => {
      incoming.off('data', keep).off('end', done).resume();
      resolve(Buffer.concat(parts.splice(0)).subarray(0, BODY_BYTES_READ_MAX));
    };
    const keep = (part: Buffer): void => {
      parts.push(part);
      bytes += part.length;
      if (bytes >= BODY_BYTES_READ_MAX) done();
    };
    incoming.on('data', keep).on('end', done);
    for (const event of ['aborted', 'error', 'close']) incoming.on(event, () => resolve(undefined));
  });
}
