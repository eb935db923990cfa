/** Turns the log of a connection into HTTP messages, with the headers and bodies that the real programs would send. */
import { type ApiRequest, type ApiResponse, apiServerAddress } from '../api/client.ts';
import type { KubeObject } from '../api/object.ts';
import type { OutputStream } from '../api/pod-streams.ts';
import { StatusError } from '../api/status.ts';
import { Channel } from '../sim/channel.ts';
import type { Micros } from '../sim/time.ts';
import { ONE_WAY_MICROS } from './connection.ts';
import type { ConnectionLog, Exchange } from './connection-log.ts';
import { bytesOf } from './fields.ts';
import type { HttpStep, RequestStep } from './http-steps.ts';
import type { Header } from './http2/header-table.ts';
import { goJsonText } from './json-body.ts';
import { httpDate, type ResponseHeaders } from './response-headers.ts';

export interface Additions {
  readonly headers: ResponseHeaders;
  /** Completes the objects in a body. */
  restore(body: unknown): unknown;
}

const JSON_TYPE = { 'content-type': 'application/json' };
const PROTOBUF = 'application/vnd.kubernetes.protobuf';

/** `172.18.0.2:6443`. */
export const authorityOf = ({ server = apiServerAddress }: ConnectionLog): string =>
  server.replace(/^\w+:\/\/|\/.*/g, '');

/** The name or address that the server's certificate has to list. */
export const hostOf = (log: ConnectionLog): string =>
  log.tls?.serverName || authorityOf(log).replace(/:\d+$/, '');

/** A real client opens a separate WebSocket for these. */
export const isUpgrade = ({ request }: Exchange): boolean =>
  /\/pods\/[^/]+\/(exec|attach|portforward)$/.test(request.path);

/** One request after the other, each with all that follows it. */
export async function conversation(log: ConnectionLog, additions: Additions): Promise<HttpStep[]> {
  const steps: HttpStep[][] = [];
  for (const [index, exchange] of log.exchanges.filter((each) => !isUpgrade(each)).entries()) {
    const request = await requestStep(exchange.request, authorityOf(log));
    steps.push([{ at: exchange.at, exchange: index, ...request }, ...replySteps(exchange, index, additions)]);
  }
  return steps.flat();
}

async function requestStep(request: ApiRequest, authority: string): Promise<RequestStep> {
  const query = pairs({ ...request.query, ...request.repeatedQuery }).map((pair) =>
    pair.map(queryEscape).join('='),
  );
  return {
    kind: 'request',
    method: request.method,
    authority,
    target: query.length > 0 ? `${request.path}?${query.join('&')}` : request.path,
    headers: pairs({
      'accept-encoding': 'gzip',
      ...(request.body !== undefined && JSON_TYPE),
      ...request.headers,
      ...request.repeatedHeaders,
    }),
    body: await requestBody(request),
  };
}

async function requestBody({ method, headers, body, bodyText, bodyBytes }: ApiRequest): Promise<Uint8Array> {
  if (body === undefined) return bodyBytes ?? bytesOf(bodyText ?? '');
  const protobuf =
    headers?.['content-type'] === PROTOBUF &&
    (await import('../api/protobuf/envelope.ts')).encodeObject(body as KubeObject);
  return protobuf || (method === 'PATCH' ? bytesOf(goJsonText(body)) : jsonLine(body));
}

function* replySteps(
  logged: Exchange,
  exchange: number,
  { headers, restore }: Additions,
): Generator<HttpStep> {
  const encode = (body: unknown): Uint8Array => {
    if (body === undefined || typeof body === 'string') return bytesOf(body ?? '');
    return body instanceof Uint8Array
      ? body
      : jsonLine(logged.request.managedFields === false ? restore(body) : body);
  };
  const response = (at: number, sent: ApiResponse, isStreamed: boolean): HttpStep => ({
    kind: 'response',
    at,
    exchange,
    status: sent.status,
    headers: pairs(headers.of(logged, sent)),
    date: httpDate(at as Micros),
    ...(!isStreamed && { body: encode(logged.request.method === 'HEAD' ? undefined : sent.body) }),
  });
  for (const [at, reply] of logged.replies) {
    if (reply === 'ended' || reply === 'stopped')
      return yield { kind: reply === 'ended' ? 'end' : 'cancel', at, exchange };
    if (reply instanceof StatusError)
      return yield response(at, { status: reply.status.code, headers: JSON_TYPE, body: reply.status }, false);
    if (reply instanceof Error) return;
    if (reply === 'watching') yield response(at, { status: 200, headers: JSON_TYPE, body: undefined }, true);
    else if ('status' in reply)
      yield response(Math.max(logged.at, at - ONE_WAY_MICROS), reply, isStream(reply.body));
    else yield { kind: 'chunk', at, exchange, body: encode('text' in reply ? reply.text : reply) };
  }
}

const isStream = (body: unknown): boolean =>
  (body as Partial<OutputStream> | undefined)?.output instanceof Channel;

const jsonLine = (value: unknown): Uint8Array => bytesOf(`${goJsonText(value)}\n`);

/** Sorted by name, with one pair for each value. */
const pairs = (values: ApiResponse['headers']): Header[] =>
  Object.keys(values)
    .sort()
    .flatMap((name) => [values[name] ?? []].flat().map((value): Header => [name, String(value)]));

/** Source: Go's url.QueryEscape. */
const queryEscape = (text: string): string =>
  text
    .replace(/[^\w.~ -]+/g, (others) =>
      Array.from(bytesOf(others), (byte) => `%${byte.toString(16).toUpperCase().padStart(2, '0')}`).join(''),
    )
    .replaceAll(' ', '+');
