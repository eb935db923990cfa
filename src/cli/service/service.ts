/** What a webhook and an extender have in common: JSON over POST, health checks, metrics, and a log entry per request. */
import { isIPv6 } from 'node:net';
import type { Server } from 'node:tls';
import { Counter, collectDefaultMetrics, Histogram, Registry } from 'prom-client';
import { RequestError, readBody } from '../server/body.ts';
import { listen, type Request, waitForInterrupt } from '../server/listen.ts';
import type { ServiceAddress } from './address.ts';
import { log } from './log.ts';

export interface RouteResponse {
  readonly status?: number;
  readonly json: string;
  /** A label for the outcome in the log and the metrics, such as `allowed`. */
  readonly result: string;
  /** Extra fields for the request's log entry. */
  readonly details: { readonly error?: string | undefined; readonly [field: string]: unknown };
}

/** Answers a POST. It can reject with a RequestError. */
export type Route = (body: string) => Promise<RouteResponse>;

export interface Service {
  readonly name: 'webhook' | 'extender';
  readonly address: ServiceAddress;
  readonly routes: ReadonlyMap<string, Route>;
  readonly bodyBytesMax: number;
  isReady(): Promise<boolean>;
  /** Rejects if the service can't go on. */
  readonly failed: Promise<never>;
  /** What to print on standard output, given the URL that the cluster uses. */
  instructions(url: string): string;
  onStart?(): void;
  /** Called when a service that has started is interrupted, or fails. */
  onStop?(): void;
}

type HttpAnswer = readonly [status: number, body: string, contentType?: string];

const CERTIFICATE_RELOAD_MS = 60_000;
const BUCKET_SECONDS = [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30];

/** Serves until the user interrupts it. */
export async function runService(service: Service): Promise<void> {
  const { host, port, url, tls } = service.address;
  const answer = createRequestHandler(service);
  const onError = (error: unknown): void => log('error', 'server error', { error: String(error) });
  const hostAdvice = `--host has to be one of this computer's own addresses. If only your cluster knows the computer by that name, use --host 0.0.0.0 --url https://${isIPv6(host) ? `[${host}]` : host}:${port} instead.`;
  const listener = await listen(
    { host, hostAdvice, port, tls: await tls?.keyPair(), onError },
    async (request, response) => {
      const [status, body, type = 'text/plain; charset=utf-8'] = await answer(request);
      response.statusCode = status;
      response.setHeader('content-type', type);
      response.end(body);
    },
  );
  const reloading = setInterval(() => {
    tls
      ?.keyPair()
      .then((keyPair) => (listener.server as Server).setSecureContext(keyPair))
      .catch(onError);
  }, CERTIFICATE_RELOAD_MS);
  try {
    const stopped = waitForInterrupt();
    await new Promise((written) => process.stdout.write(service.instructions(url ?? listener.url), written));
    service.onStart?.();
    log('info', 'listening', { url: listener.url, paths: [...service.routes.keys()] });
    await Promise.race([stopped, service.failed]);
  } finally {
    // Don't wait for open requests first, because a second signal, such as the one that npx forwards, ends the
    // process.
    service.onStop?.();
    clearInterval(reloading);
    await listener.close();
  }
}

function createRequestHandler({
  name,
  routes,
  bodyBytesMax,
  isReady,
}: Service): (request: Request) => Promise<HttpAnswer> {
  const register = new Registry();
  collectDefaultMetrics({ register });
  const requests = new Counter({
    name: `one_pod_${name}_requests_total`,
    help: 'Requests, by path and result.',
    labelNames: ['path', 'result'],
    registers: [register],
  });
  const durations = new Histogram({
    name: `one_pod_${name}_request_duration_seconds`,
    help: 'The time it took to answer a request.',
    labelNames: ['path'],
    buckets: BUCKET_SECONDS,
    registers: [register],
  });
  return async (request) => {
    const [path = ''] = (request.url ?? '').split('?');
    if (path === '/healthz' || path === '/livez') return [200, 'ok'];
    if (path === '/readyz') return (await isReady()) ? [200, 'ok'] : [503, 'not ready'];
    if (path === '/metrics') return [200, await register.metrics(), register.contentType];
    const route = routes.get(path);
    if (!route) return [404, `Not found. This ${name} serves ${[...routes.keys()].join(', ')}.\n`];
    if (request.method !== 'POST') return [405, 'Use POST.\n'];
    const stopTimer = durations.startTimer({ path });
    const record = (result: string, details: RouteResponse['details']): void => {
      requests.inc({ path, result });
      const ms = Math.round(stopTimer() * 10_000) / 10;
      log(details.error ? 'error' : 'info', 'request', { path, result, ...details, ms });
    };
    try {
      // Require JSON. Web pages can't send it cross-origin without CORS, so they can't call a server on your
      // machine.
      if (!/^application\/json\b/i.test(request.headers['content-type'] ?? ''))
        throw new RequestError(415, 'The Content-Type must be application/json.');
      const {
        status = 200,
        json,
        result,
        details,
      } = await route(String(await readBody(request, bodyBytesMax)));
      record(result, details);
      return [status, json, 'application/json'];
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      record('invalid', { error: error.message });
      return [error.status, `${error.message}\n`];
    }
  };
}
