/** Turns the log of a connection into HTTP messages, with the headers and bodies that the real programs would send. */
import type { ApiRequest, ApiResponse } from '../../api/client/client.ts';
import { isLastRequest } from '../../api/client/connection-reuse.ts';
import type { OutputStream } from '../../api/client/pod-streams.ts';
import { requestBody, requestTarget } from '../../api/client/request-text.ts';
import { streamLog } from '../../api/client/stream-log.ts';
import { StatusError } from '../../api/status.ts';
import { Channel } from '../../sim/channel.ts';
import type { Micros } from '../../sim/time.ts';
import { authorityOf } from '../certificates/server-name.ts';
import { compressIfNeeded } from '../http/compression.ts';
import type { HttpStep, RequestStep } from '../http/http-steps.ts';
import { type ResponseEncoding, responseEncoding } from '../http/response-encoding.ts';
import { httpDate, type ResponseHeaders } from '../http/response-headers.ts';
import { ONE_WAY_MICROS } from '../http-round-trip.ts';
import type { Header } from '../http2/header-table.ts';
import type { ConnectionLog, Exchange } from './connection-log.ts';
import { bytesOf } from './fields.ts';

export interface HttpStepOptions {
  readonly isHttp2: boolean;
  readonly headers: ResponseHeaders;
  /** Restores the `managedFields` that the engine left out of a body's objects. */
  restore(body: unknown): unknown;
}

const JSON_TYPE = { 'content-type': 'application/json' };

/** Builds the HTTP messages of a connection. Each request is followed by its replies. */
export async function buildHttpSteps(log: ConnectionLog, additions: HttpStepOptions): Promise<HttpStep[]> {
  const steps: HttpStep[] = [];
  for (const [index, exchange] of log.exchanges.entries()) {
    const request = requestStep(exchange.request, log);
    const encoding = await responseEncoding(exchange.request, additions.restore);
    const replies: HttpStep[] = [];
    for (const step of replySteps(exchange, index, additions.headers, encoding)) {
      const isLast =
        step.kind === 'response' && isLastRequest(log.certificate, exchange.request, step.status);
      if (isLast && additions.isHttp2) replies.push({ kind: 'shutdown', at: step.at, exchange: index });
      replies.push(step.kind === 'response' ? await compressIfNeeded(request, step) : step);
    }
    const deadline = deadlineOf(exchange, log);
    steps.push({ at: exchange.at, exchange: index, ...request });
    if ((replies[0]?.at ?? Infinity) > deadline)
      steps.push({ kind: 'cancel', at: deadline, exchange: index });
    else
      for (const step of replies)
        steps.push(step.kind === 'end' && step.at >= deadline ? { ...step, kind: 'cancel' } : step);
  }
  return steps;
}

const deadlineOf = ({ at }: Exchange, { timeout = 0 }: ConnectionLog): number =>
  timeout > 0 ? at + timeout : Infinity;

function requestStep(request: ApiRequest, log: ConnectionLog): RequestStep {
  // Add the headers that client-go would set. kubectl's requests already have them.
  const defaults = log.client !== 'kubectl' && {
    'accept-encoding': 'gzip',
    ...(request.body !== undefined && JSON_TYPE),
  };
  // kubectl sends each stream protocol version as a separate header line.
  const offered = request.headers?.['x-stream-protocol-version'];
  const versions = offered && { 'x-stream-protocol-version': offered.split(', ') };
  return {
    kind: 'request',
    method: request.method,
    authority: authorityOf(log),
    target: requestTarget(request),
    headers: toHeaderPairs({ ...defaults, ...request.headers, ...request.repeatedHeaders, ...versions }),
    body: request.bodyBytes ?? bytesOf(requestBody(request) ?? ''),
    // Only `kubectl --raw` streams its request body. Recognize it by the missing content type.
    isStreamed: log.client === 'kubectl' && Boolean(request.bodyText) && !request.headers?.['content-type'],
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
    headers: toHeaderPairs(headers.of(logged, sent)),
    date: httpDate(at as Micros),
    ...(!isStreamed && { body: encoding.body(logged.request.method === 'HEAD' ? undefined : sent.body) }),
  });
  for (const [at, reply] of logged.replies) {
    if (reply === 'ended' || reply === 'stopped') {
      // After Ctrl-C, kubectl exits without sending a cancellation.
      if (!wasInterrupted(logged)) yield { kind: reply === 'ended' ? 'end' : 'cancel', at, exchange };
      return;
    }
    if (reply instanceof StatusError)
      return yield response(at, { status: reply.status.code, headers: JSON_TYPE, body: reply.status }, false);
    if (reply instanceof Error) return;
    if (reply === 'watching') {
      const watchHeaders = { 'content-type': encoding.watchType };
      yield response(at, { status: 200, headers: watchHeaders, body: undefined }, true);
    } else if ('status' in reply) {
      const sentAt = Math.max(logged.at, at - ONE_WAY_MICROS);
      // The API server streams a container's log from the kubelet, so the response is chunked.
      const isLog = reply.status === 200 && logged.request.path.endsWith('/log') && !isStream(reply.body);
      const log = isLog ? encoding.body(reply.body) : undefined;
      yield response(sentAt, reply, isStream(reply.body) || Boolean(log?.length));
      if (!log?.length) continue;
      yield { kind: 'chunk', at: sentAt, exchange, body: log };
      yield { kind: 'end', at: sentAt, exchange };
    } else {
      const body = 'text' in reply ? bytesOf(reply.text) : encoding.event(reply);
      yield { kind: 'chunk', at, exchange, body };
    }
  }
}

const wasInterrupted = ({ request, replies }: Exchange): boolean =>
  [request, (replies[0]?.[1] as Partial<ApiResponse> | undefined)?.body]
    .flatMap(streamLog)
    .some(({ kind }) => kind === 'interrupted');

const isStream = (body: unknown): boolean =>
  (body as Partial<OutputStream> | undefined)?.output instanceof Channel;

/**
 * Converts headers to name-value pairs, sorted by name. A header with several values gets one pair for each.
 */
const toHeaderPairs = (values: ApiResponse['headers']): Header[] =>
  Object.keys(values)
    .sort()
    .flatMap((name) => [values[name] ?? []].flat().map((value): Header => [name, String(value)]));
