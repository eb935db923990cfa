/**
 * Logs kubectl's HTTP requests. `-v=6` shows URLs and response statuses, 7 adds request headers, 8 adds
 * bodies and response headers, and 9 adds a curl command.
 * Source: k8s.io/client-go/transport/round_trippers.go; rest/request.go.
 */

import type { ApiRequest, ApiResponse } from '../../api/client/client.ts';
import { requestBody, requestTarget } from '../../api/client/request-text.ts';
import { statusText } from '../../api/client/status-text.ts';
import { goJson } from '../../api/encoding/go-values.ts';
import { utf8 } from '../../api/encoding/utf8.ts';
import { formatDuration, type Micros } from '../../sim/time.ts';
import { quote } from '../command-line/flags.ts';
import { formatLogValue, logVerbose } from '../errors/klog.ts';
import { truncateUtf8 } from '../printers/cut-text.ts';
import type { KubectlRequest, Session } from '../session.ts';
import { accept } from './media-types.ts';
import { parseServer } from './server-url.ts';

/** How many bytes of a body are logged at each `-v` level. Higher levels have no limit. */
const BODY_BYTES_MAX: Readonly<Record<number, number>> = { 8: 1_024, 9: 10_240 };

/** Matches the headers to leave out of the log, because Go's transport only adds them after logging. */
const transportHeaders = /^(Accept-Encoding|Kubectl-\w+|Connection|Upgrade|Sec-Websocket-(Key|Version)):/;

/** Logs a request. Returns a function to call with the response, or with nothing if the request failed. */
export function logRequest(session: Session, request: ApiRequest): (response?: ApiResponse) => void {
  const { environment, flags, config } = session;
  const level = flags.int('v');
  const url = parseServer(config.server).origin + requestTarget(request);
  const what = `verb="${request.method}" url=${quote(url)}`;
  const headers = headerLines({ ...request.headers, ...request.repeatedHeaders }).filter(
    (line) => !transportHeaders.test(line),
  );
  const curl = `curl -v -X${request.method} ${headers.map((line) => ` -H ${quote(line)}`).join('')} '${url}'\n`;
  const details = level >= 9 ? `curlCommand=${formatLogValue(curl)}` : `${what} headers=${block(headers)}`;
  logVerbose(session, 7, 'round_trippers.go:527', `"Request" ${details}`);
  const startedAt = environment.sim.now;
  const isNew = !session.transport;
  return (response) => {
    const spent = (from: Micros, to = environment.sim.now): number => Math.floor((to - from) / 1_000);
    const sentAt = isNew ? (session.connectedAt ?? environment.sim.now) : startedAt;
    const connection = isNew
      ? `dnsLookupMilliseconds=0 dialMilliseconds=0 tlsHandshakeMilliseconds=${spent(startedAt, sentAt)}`
      : 'getConnectionMilliseconds=0';
    const parts = [
      (level < 7 || level >= 9) && what,
      `status="${response ? `${response.status} ${statusText(response.status)}` : ''}"`,
      level >= 8 && `headers=${block(headerLines(response?.headers ?? {}))}`,
      `milliseconds=${spent(startedAt)}`,
      level >= 9 && connection,
      level >= 9 && response && `serverProcessingMilliseconds=${spent(sentAt)}`,
    ];
    logVerbose(session, 6, 'round_trippers.go:632', `"Response" ${parts.filter(Boolean).join(' ')}`);
  };
}

export function logRetry(session: Session, request: ApiRequest, delay: Micros, attempt: number): void {
  const url = quote(parseServer(session.config.server).origin + requestTarget(request));
  const what = `delay="${formatDuration(delay)}" attempt=${attempt} url=${url}`;
  logVerbose(session, 4, 'with_retry.go:234', `"Got a Retry-After response" ${what}`);
}

export function logRequestBody(session: Session, request: KubectlRequest, sent: ApiRequest): void {
  // Skip protocol upgrades, as in `kubectl exec`. They bypass client-go's REST client, which logs bodies.
  if (sent.headers?.upgrade) return;
  logBody(session, request, 'Request Body', sent.bodyBytes ?? requestBody(sent) ?? '');
}

export function logResponseBody(session: Session, request: KubectlRequest, { body }: ApiResponse): void {
  if (request.client === 'stream' || session.flags.int('v') < 8) return;
  const [indent, end] =
    request.path === '/version' ? ['  ', ''] : ['', request.path.startsWith('/openapi/') ? '' : '\n'];
  const shown =
    typeof body === 'string' || body instanceof Uint8Array ? body : goJson(body, indent, false) + end;
  logBody(session, request, 'Response Body', shown);
}

function logBody(session: Session, request: KubectlRequest, title: string, body: string | Uint8Array): void {
  const level = session.flags.int('v');
  if (level < 8) return;
  const text = typeof body === 'string' ? body : hexDump(body);
  const [bytes, max = Infinity] = [utf8(text), BODY_BYTES_MAX[level]];
  const shown =
    bytes.length > max ? `${truncateUtf8(bytes, max)} [truncated ${bytes.length - max} chars]` : text;
  logVerbose(session, 8, callerOf(session, request), `"${title}" body=${formatLogValue(shown)}`);
}

/**
 * The line numbers that the real kubectl logs for each kind of request: in cli-runtime's helper.go, and in
 * the generated clients' type.go.
 */
const callers: Readonly<Record<string, readonly [helper: number, generated: number]>> = {
  GET: [105, 165],
  LIST: [113, 183],
  WATCH: [170, 201],
  POST: [246, 213],
  PUT: [318, 228],
  PATCH: [269, 289],
  DELETE: [202, 257],
};

/** Returns the `file.go:line` that the real kubectl shows when it logs this request's body. */
function callerOf(
  session: Session,
  { method, path, client, query, accept: kind = session.accept }: KubectlRequest,
): string {
  const isList = method === 'GET' && path.replace(/^\/apis\/[^/]+/, '/api').split('/').length % 2 === 0;
  if (path.startsWith('/openapi/v3')) return path === '/openapi/v3' ? 'client.go:46' : 'groupversion.go:75';
  if (client === 'dynamic') return 'simple.go:242';
  if (query?.allowWatchBookmarks && kind === accept.json) return 'simple.go:270';
  if (path.endsWith('/scale') && session.command === 'kubectl scale') return 'client.go:232';
  if (client === 'discovery')
    return `discovery_client.go:${{ '/api': 255, '/apis': 318, '/version': 667 }[path] ?? 413}`;
  if (path.endsWith('/log')) return 'logs.go:497';
  if (client === 'stream') return 'raw.go:84';
  if (method === 'GET' && session.command === 'kubectl replace' && !session.flags.on('force'))
    return 'helper.go:294';
  const [helper, generated] = callers[query?.watch ? 'WATCH' : isList ? 'LIST' : method] ?? [];
  return kind === accept.protobuf ? `type.go:${generated}` : `helper.go:${helper}`;
}

/** Formats bytes like `hexdump -C`. */
function hexDump(bytes: Uint8Array): string {
  let text = '';
  for (let at = 0; at < bytes.length; at += 16) {
    const row = Array.from(bytes.subarray(at, at + 16));
    const digits = row
      .map((byte, column) => (column === 8 ? ' ' : '') + byte.toString(16).padStart(2, '0'))
      .join(' ');
    const letters = String.fromCharCode(...row).replace(/[^ -~]/g, '.');
    text += `${at.toString(16).padStart(8, '0')}  ${digits.padEnd(48)}  |${letters}|\n`;
  }
  return text;
}

const block = (lines: readonly string[]): string => formatLogValue(lines.map((line) => `${line}\n`).join(''));

/** Formats headers for the log, with credentials masked. */
function headerLines(headers: ApiResponse['headers']): string[] {
  return Object.entries(headers)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([name, values]) => {
      const title = name.replace(/(^|-)[a-z]/g, (letter) => letter.toUpperCase());
      return [values]
        .flat()
        .map((value) => `${title}: ${name === 'authorization' ? value.replace(/ .*/s, ' <masked>') : value}`);
    });
}
