/** port-forward: two SPDY streams for each connection to the local port. Source: k8s.io/client-go/tools/portforward. */
import type { TextRequest, TextResponse } from '../../api/client/http-text.ts';
import { statusText } from '../../api/client/status-text.ts';
import { bytesOf, textOf } from '../capture/fields.ts';
import { encodeHead } from '../http/http1.ts';
import type { SpdySession } from './spdy.ts';
import { type StreamStep, textPieces } from './stream-parts.ts';

export function forwardPorts(steps: readonly StreamStep[], spdy: SpdySession): void {
  const lastSteps = new Map(steps.flatMap((step) => ('connection' in step ? [[step.connection, step]] : [])));
  for (const step of steps) {
    const { at } = step;
    if (step.kind === 'ping') spdy.ping(at, step.count);
    if (step.kind === 'interrupted') spdy.goAway(at, 'client');
    if (!('connection' in step)) continue;
    const [errors, data] = [4 * step.connection + 1, 4 * step.connection + 3];
    if (step.kind === 'connected') {
      const headers = { port: String(step.port), requestid: String(step.connection) };
      spdy.finish(at, 'client', spdy.open(at, { streamtype: 'error', ...headers }));
      spdy.open(at, { streamtype: 'data', ...headers });
      if (step.error !== undefined) {
        for (const piece of textPieces(step.error)) spdy.data(at, 'server', errors, 'port error', piece);
        for (const stream of [data, errors]) spdy.reset(at, 'server', stream);
        return spdy.goAway(at, 'client');
      }
    } else
      for (const piece of textPieces(textOfMessage(step.message)))
        spdy.data(at, step.kind === 'sent' ? 'client' : 'server', data, 'port data', piece);
    if (lastSteps.get(step.connection) !== step) continue;
    spdy.finish(at, 'client', data);
    for (const stream of [errors, data]) spdy.finish(at, 'server', stream);
  }
}

function textOfMessage(message: string | TextRequest | TextResponse): string {
  if (typeof message === 'string') return message;
  const { headers, body } = message;
  const firstLine =
    'status' in message
      ? `HTTP/1.1 ${message.status} ${statusText(message.status)}`
      : `${message.method} ${message.path} HTTP/1.1`;
  const lacksLength = body && !Object.keys(headers).some((name) => /^content-length$/i.test(name));
  const all = { ...headers, ...(lacksLength && { 'content-length': String(bytesOf(body).length) }) };
  return textOf(encodeHead(firstLine, Object.entries(all)).bytes) + body;
}
