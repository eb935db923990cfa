/** Turns a request of Node's HTTP/1.1 or HTTP/2 server into plain data for the engine. */
import type { IncomingMessage } from 'node:http';
import type { Http2ServerRequest } from 'node:http2';
import type { Readable } from 'node:stream';
import type { ApiRequest, OutsideRequest } from '#engine';
import { decodeLikeKubectl } from './decoded-text.ts';

export type IncomingRequest = IncomingMessage | Http2ServerRequest;

/**
 * One byte over the API server's limit (decoding/decode.ts), so that the API server itself rejects a larger
 * body.
 */
const BODY_BYTES_READ_MAX = 3 * 1024 * 1024 + 1;

export function toOutsideRequest(request: ApiRequest, body?: Buffer): OutsideRequest {
  const { 'user-agent': agent = '', 'content-type': type = '' } = request.headers ?? {};
  const client = agent.startsWith('kubectl/') ? 'kubectl' : 'program';
  if (!body?.length) return { request, client };
  if (type.startsWith('application/vnd.kubernetes.protobuf'))
    return { request, client, base64Body: body.toString('base64') };
  // Only YAML may be UTF-16. Don't convert a truncated body, because that could shrink it below the size
  // limit.
  const mayBeUtf16 = type.includes('yaml') && body.length < BODY_BYTES_READ_MAX;
  return {
    request: { ...request, bodyText: mayBeUtf16 ? decodeLikeKubectl(body) : body.toString() },
    client,
  };
}

export function toApiRequest({ method, url = '/', rawHeaders }: IncomingRequest): ApiRequest {
  const question = url.indexOf('?');
  const path = question < 0 ? url : url.slice(0, question);
  const query = [...new URLSearchParams(url.slice(path.length))];
  const headers = rawHeaders.flatMap((name, index): [string, string][] =>
    index % 2 === 0 && !name.startsWith(':') ? [[name.toLowerCase(), rawHeaders[index + 1] ?? '']] : [],
  );
  return {
    method: method as ApiRequest['method'],
    path,
    ...splitRepeated(
      'query',
      'repeatedQuery',
      groupByName(PROXIED.test(path) ? query : query.map(withPlainBoolean)),
    ),
    ...splitRepeated('headers', 'repeatedHeaders', groupByName(headers)),
  };
}

const BOOLEANS =
  /^(?:watch|allowWatchBookmarks|sendInitialEvents|force|follow|previous|timestamps|std(?:in|out|err)|tty)$/;
const PROXIED = /\/(?:pods|services|nodes)\/[^/]+\/proxy/;

/** Normalizes a boolean query parameter, such as Python's `True`. Anything but `0` and `false` means true. */
const withPlainBoolean = ([name, value]: [string, string]): [string, string] => [
  name,
  BOOLEANS.test(name) ? String(!/^(?:0|false)$/i.test(value)) : value,
];

function groupByName(pairs: Iterable<[string, string]>): [string, string[]][] {
  const all = new Map<string, string[]>();
  for (const [name, value] of pairs) {
    const values = all.get(name) ?? [];
    values.push(value);
    all.set(name, values);
  }
  return [...all];
}

/**
 * Splits multi-valued entries into two records. The one named `first` has each entry's first value, and the
 * one named `all` has every value of the repeated entries.
 */
function splitRepeated<First extends string, All extends string>(
  first: First,
  all: All,
  entries: readonly (readonly [string, readonly string[]])[],
): Partial<Record<First, Record<string, string>> & Record<All, Record<string, readonly string[]>>> {
  const repeated = entries.filter(([, values]) => values.length > 1);
  const records: Record<string, unknown> = {
    ...(entries.length > 0 && {
      [first]: Object.fromEntries(entries.map(([name, [value = '']]) => [name, value])),
    }),
    ...(repeated.length > 0 && { [all]: Object.fromEntries(repeated) }),
  };
  return records as ReturnType<typeof splitRepeated<First, All>>;
}

/** The body, or its beginning if it's too large. Undefined if the client went away before its end. */
export function readBody(incoming: Readable): Promise<Buffer | undefined> {
  return new Promise((resolve) => {
    const parts: Buffer[] = [];
    let bytes = 0;
    const done = (): void => {
      incoming.off('data', onData).off('end', done).resume();
      resolve(Buffer.concat(parts.splice(0)).subarray(0, BODY_BYTES_READ_MAX));
    };
    const onData = (part: Buffer): void => {
      parts.push(part);
      bytes += part.length;
      if (bytes >= BODY_BYTES_READ_MAX) done();
    };
    incoming.on('data', onData).on('end', done);
    for (const event of ['aborted', 'error', 'close']) incoming.on(event, () => resolve(undefined));
  });
}
