/** Turns the log of a connection into HTTP messages, with the headers and bodies that the real programs would send. */
import type { ApiRequest, ApiResponse } from '../api/client.ts';
import type { OutputStream } from '../api/pod-streams.ts';
import { requestBody, requestTarget } from '../api/request-text.ts';
import { StatusError } from '../api/status.ts';
import { Channel } from '../sim/channel.ts';
import type { Micros } from '../sim/time.ts';
import { ONE_WAY_MICROS } from './connection.ts';
import type { ConnectionLog, Exchange } from './connection-log.ts';
import { bytesOf } from './fields.ts';
import type { HttpStep, RequestStep } from './http-steps.ts';
import type { Header } from './http2/header-table.ts';
import { type ResponseEncoding, responseEncoding } from './response-encoding.ts';
import { httpDate, type ResponseHeaders } from './response-headers.ts';
import { authorityOf } from './server-name.ts';

export interface Additions {
  readonly headers: ResponseHeaders;
  /** Completes the objects in a body. */
  restore(body: unknown): unknown;
}

const JSON_TYPE = { 'content-type': 'application/json' };

/** A real client opens a separate WebSocket for these. */
export const isUpgrade = ({ request }: Exchange): boolean =>
  /\/pods\/[^/]+\/(exec|attach|portforward)$/.test(request.path);

/** One request after the other, each with all that follows it. */
export async function conversation(log: ConnectionLog, additions: Additions): Promise<HttpStep[]> {
  const steps: HttpStep[][] = [];
  for (const [index, exchange] of log.exchanges.filter((each) => !isUpgrade(each)).entries()) {
    const encoding = await responseEncoding(exchange.request, additions.restore);
    const replies = [...replySteps(exchange, index, additions.headers, encoding)];
    const deadline = deadlineOf(exchange, log);
    const isLate = (replies[0]?.at ?? Infinity) > deadline;
    steps.push(
      [{ at: exchange.at, exchange: index, ...requestStep(exchange.request, log) }],
      isLate ? [{ kind: 'cancel', at: deadline, exchange: index }] : replies,
    );
  }
  return steps.flat();
}

const deadlineOf = ({ at }: Exchange, { timeout = 0 }: ConnectionLog): number =>
  timeout > 0 ? at + timeout : Infinity;

function requestStep(request: ApiRequest, log: ConnectionLog): RequestStep {
  // kubectl sets these itself, and client-go does it for a program.
  const defaults = log.client !== 'kubectl' && {
    'accept-encoding': 'gzip',
    ...(request.body !== undefined && JSON_TYPE),
  };
  return {
    kind: 'request',
    method: request.method,
    authority: authorityOf(log),
    target: requestTarget(request),
    headers: pairs({ ...defaults, ...request.headers, ...request.repeatedHeaders }),
    body: request.bodyBytes ?? bytesOf(requestBody(request) ?? ''),
  };
}

function* replySteps(
  logged: Exchange,
  exchange: number,
  headers: ResponseHeaders,
  encoding: ResponseEncoding,
): Generator<HttpStep> {
  const response = (at: number, sent: ApiResponse, isStreamed: boolean): HttpStep => ({
    kind: 'response',
    at,
    exchange,
    status: sent.status,
    headers: pairs(headers.of(logged, sent)),
    date: httpDate(at as Micros),
    ...(!isStreamed && { body: encoding.body(logged.request.method === 'HEAD' ? undefined : sent.body) }),
  });
  for (const [at, reply] of logged.replies) {
    if (reply === 'ended' || reply === 'stopped')
      return yield { kind: reply === 'ended' ? 'end' : 'cancel', at, exchange };
    if (reply instanceof StatusError)
      return yield response(at, { status: reply.status.code, headers: JSON_TYPE, body: reply.status }, false);
    if (reply instanceof Error) return;
    if (reply === 'watching')
      yield response(
        at,
        { status: 200, headers: { 'content-type': encoding.watchType }, body: undefined },
        true,
      );
    else if ('status' in reply)
      yield response(Math.max(logged.at, at - ONE_WAY_MICROS), reply, isStream(reply.body));
    else
      yield {
        kind: 'chunk',
        at,
        exchange,
        body: 'text' in reply ? bytesOf(reply.text) : encoding.event(reply),
      };
  }
}

const isStream = (body: unknown): boolean =>
  (body as Partial<OutputStream> | undefined)?.output instanceof Channel;

/** Sorted by name, with one pair for each value. */
const pairs = (values: ApiResponse['headers']): Header[] =>
  Object.keys(values)
    .sort()
    .flatMap((name) => [values[name] ?? []].flat().map((value): Header => [name, String(value)]));
