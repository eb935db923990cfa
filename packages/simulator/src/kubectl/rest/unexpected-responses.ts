/**
 * Handles warnings, retries, and error responses that aren't a Status, such as those from a proxy.
 * Source: k8s.io/apimachinery/pkg/api/errors, `NewGenericServerResponse`; k8s.io/client-go/rest/with_retry.go.
 */

import type { ApiRequest, ApiResponse } from '../../api/client/client.ts';
import { describeGenericError } from '../../api/client/generic-errors.ts';
import { requestTarget } from '../../api/client/request-text.ts';
import { TransportError } from '../../api/client/transport-error.ts';
import { type ApiStatus, StatusError } from '../../api/status.ts';
import { type Micros, seconds } from '../../sim/time.ts';
import { quote } from '../command-line/flags.ts';
import { CommandError } from '../errors/errors.ts';
import { PrintedError } from '../errors/printed-error.ts';
import type { KubectlRequest, Session } from '../session.ts';
import { parseServer } from './server-url.ts';

/** Builds the error for when nothing listens at the server's address. */
export const refused = (server: string, message?: string): CommandError =>
  new PrintedError(
    `The connection to the server ${server.replace(/^[a-z]+:\/\//, '')} was refused - did you specify the right host or port?`,
    message,
  );

const RETRIES_MAX = 10;
/** How much of a response that isn't a Status goes into an error. */
const TEXT_CHARS_MAX = 2_048;

/** Returns how long to wait before retrying the request, or undefined if it shouldn't be retried. */
export function retryAfter(
  { method }: ApiRequest,
  outcome: ApiResponse | Error,
  attempt: number,
): Micros | undefined {
  if (attempt >= RETRIES_MAX) return undefined;
  // After a lost connection, only retry reads, because a write may have reached the server.
  if (outcome instanceof Error) {
    const isCutOff = outcome instanceof TransportError && /EOF$|connection reset/.test(outcome.message);
    return method === 'GET' && isCutOff ? seconds(1) : undefined;
  }
  const { status, headers } = outcome;
  const wait = Number(headers['retry-after'] ?? Number.NaN);
  return (status === 429 || status >= 500) && wait >= 0 ? seconds(wait) : undefined;
}

/**
 * Converts a TransportError to the error that kubectl prints, like Go's `url.Error`. Returns other errors
 * unchanged.
 */
export function toConnectionError({ config }: Session, request: ApiRequest, error: Error): Error {
  if (!(error instanceof TransportError)) return error;
  const { origin } = parseServer(config.server);
  const method = request.method[0] + request.method.slice(1).toLowerCase();
  const message = `${method} ${quote(origin + requestTarget(request))}: ${error.message}`;
  if (error.message.includes('connection refused')) return refused(origin, message);
  return new PrintedError(`Unable to connect to the server: ${error.message}`, message);
}

/** Builds the error for a response that failed, or that isn't a Kubernetes object. */
export async function errorFromResponse(request: KubectlRequest, response: ApiResponse): Promise<Error> {
  const { status, headers, body } = response;
  const { kind, code = status, reason = '', message = '', details } = (body ?? {}) as Partial<ApiStatus>;
  const [type = ''] = String(headers['content-type'] ?? '').split(';');
  const isFailed = (body as ApiStatus | undefined)?.status === 'Failure';
  const isStatus = kind === 'Status' && !type.startsWith('text/') && request.client !== 'discovery';
  if (isStatus && (isFailed || status < 300)) return new StatusError(code, reason, message, details);
  const isText = typeof body === 'string' && /^(text\/|$)/.test(type);
  if (status >= 300)
    return genericError(request, status, isText ? body.slice(0, TEXT_CHARS_MAX).trim() : 'unknown');
  if (type && type !== 'application/json')
    return new CommandError(`serializer for ${headers['content-type']} doesn't exist`);
  const text = typeof body === 'string' ? body : (JSON.stringify(body) ?? '');
  (await import('../resource/json-input.ts')).parseJsonOrThrow(
    text,
    "couldn't get version/kind; json parse error: ",
  );
  if (Array.isArray(body))
    return new CommandError((await import('../clientcmd/config-decoding.ts')).describeNonObject(body));
  return new CommandError(`Object 'Kind' is missing in '${text}'`);
}

function genericError({ method, path, client }: KubectlRequest, status: number, text: string): StatusError {
  const [reason, message] = describeGenericError(status, text);
  const [, group = '', kind = '', name = ''] =
    /^\/(?:api|apis\/([^/]+))\/[^/]+(?:\/namespaces\/[^/]+(?=\/))?\/([^/]+)(?:\/([^/]+))?/.exec(path) ?? [];
  const what = [method.toLowerCase(), group ? `${kind}.${group}` : kind, name].filter(Boolean);
  return new StatusError(
    status,
    status === 409 && method === 'POST' ? 'AlreadyExists' : reason,
    kind && client !== 'discovery' ? `${message} (${what.join(' ')})` : message,
    { kind, name, causes: [{ reason: 'UnexpectedServerResponse', message: text }] },
  );
}

/** Prints a response's Warning headers, such as `299 - "use apps/v1"`, each only once per command. */
export function printWarnings(session: Session, { headers }: ApiResponse): void {
  for (const [, code, quoted = ''] of String(headers.warning ?? '').matchAll(
    /(\d{3}) \S+ "((?:\\.|[^"\\])*)"/g,
  )) {
    const text = quoted.replace(/\\(.)/g, '$1');
    if (code !== '299' || !text || session.warnings.has(text)) continue;
    session.warnings.add(text);
    session.stderr += `Warning: ${text}\n`;
  }
}
