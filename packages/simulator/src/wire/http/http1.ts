/**
 * Encodes requests and responses as HTTP/1.1, for a client that has `DISABLE_HTTP2` set or wants a WebSocket.
 * Source: Go's net/http.
 */
import { statusText } from '../../api/client/status-text.ts';
import { bytesOf, field, group, join, type LabeledBytes, text } from '../capture/fields.ts';
import type { Header } from '../http2/header-table.ts';
import {
  contentLengthHeader,
  type HttpStep,
  isFile,
  type RequestStep,
  type ResponseStep,
  type Write,
} from './http-steps.ts';
import { labeledBody } from './json-body.ts';

/** The size of Go's response buffer. A longer body is sent with chunked encoding. */
const RESPONSE_BUFFER_BYTES = 2048;
const EMPTY = new Uint8Array();

export function http1Writes(steps: readonly HttpStep[]): Write[] {
  return steps.flatMap((step): Write[] => {
    const { at } = step;
    switch (step.kind) {
      case 'request':
        return [{ at, from: 'client', content: encodeRequest(step) }];
      case 'response':
        return [{ at, from: 'server', content: encodeResponse(step) }];
      case 'chunk':
      case 'end':
        return [{ at, from: 'server', content: encodeChunk('body' in step ? step.body : EMPTY) }];
      default:
        // HTTP/1.1 has no message for `cancel` or `shutdown`. It just closes the connection.
        return [];
    }
  });
}

function encodeRequest(step: RequestStep): LabeledBytes {
  const named = (wanted: string) => step.headers.filter(([name]) => name === wanted);
  const others = step.headers.filter(([name]) => name !== 'user-agent' && name !== 'accept-encoding');
  const headers: Header[] = [
    ['host', step.authority],
    ...named('user-agent'),
    ...(step.isStreamed ? [['transfer-encoding', 'chunked'] as Header] : contentLengthHeader(step)),
    ...others,
    ...named('accept-encoding'),
  ];
  const body = step.isStreamed ? [encodeChunk(step.body), encodeChunk(EMPTY)] : [labeledBody(step.body)];
  return group('request', [encodeHead(`${step.method} ${step.target} HTTP/1.1`, headers), ...body]);
}

function encodeResponse(step: ResponseStep): LabeledBytes {
  const { status, headers, date, body } = step;
  const headWith = (...last: Header[]) =>
    encodeHead(`HTTP/1.1 ${status} ${statusText(status)}`, [...headers, ['date', date], ...last]);
  if ([204, 304].includes(status)) return group('response', [headWith()]);
  if (body && (isFile(step) || body.length <= RESPONSE_BUFFER_BYTES))
    return group('response', [headWith(['content-length', String(body.length)]), labeledBody(body)]);
  return group('response', [
    headWith(['transfer-encoding', 'chunked']),
    ...(body ? [encodeChunk(body), encodeChunk(EMPTY)] : []),
  ]);
}

export const encodeHead = (firstLine: string, headers: readonly Header[]): LabeledBytes =>
  join([
    text('first line', `${firstLine}\r\n`),
    ...headers.map(([name, value]) =>
      field(name.toLowerCase(), bytesOf(`${capitalized(name)}: ${value}\r\n`), value),
    ),
    text('empty line', '\r\n'),
  ]);

const encodeChunk = (body: Uint8Array): LabeledBytes =>
  group('chunk', [
    field('length', bytesOf(`${body.length.toString(16)}\r\n`), String(body.length)),
    labeledBody(body),
    text('line break', '\r\n'),
  ]);

const capitalized = (name: string): string =>
  name.replace(/(^|-)[a-z]/g, (start) => start.toUpperCase()).replace('Websocket', 'WebSocket');
