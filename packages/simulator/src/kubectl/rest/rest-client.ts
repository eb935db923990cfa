/** Sends kubectl's requests, and handles credentials, timeouts, caching and retries. Source: k8s.io/client-go/rest. */

import type { ApiRequest, ApiResponse, Transport, Watch } from '../../api/client/client.ts';
import { allowsHttp2, isLastRequest } from '../../api/client/connection-reuse.ts';
import { logStreamEvent } from '../../api/client/stream-log.ts';
import { TransportError } from '../../api/client/transport-error.ts';
import { base64 } from '../../api/encoding/base64.ts';
import type { KubeObject } from '../../api/object.ts';
import type { ApiStatus } from '../../api/status.ts';
import type { Simulation } from '../../sim/simulation.ts';
import { formatDuration, rfc3339 } from '../../sim/time.ts';
import type { Credentials } from '../clientcmd/kubeconfig.ts';
import { ExitError, INTERRUPTED } from '../errors/errors.ts';
import type { Client, KubectlRequest, Session } from '../session.ts';
import { withRequestTimeout } from './deadline.ts';
import { cacheKey, cacheOf } from './local-machine.ts';
import { accept, PROTOBUF } from './media-types.ts';
import { buildRedirectRequest, REDIRECTS_MAX } from './redirect.ts';
import { parseServer } from './server-url.ts';

export class RestClient implements Client {
  readonly #session: Session;
  readonly #sim: Simulation;
  #credentials: Credentials | undefined;

  constructor(session: Session) {
    this.#session = session;
    this.#sim = session.environment.sim;
  }

  async request(request: KubectlRequest): Promise<unknown> {
    const session = this.#session;
    const sent = await this.#prepare(request);
    const log = await this.#loadRequestLog();
    log?.logRequestBody(session, request, sent);
    for (let attempt = 0; ; attempt++) {
      const outcome = await this.#attempt(request, sent);
      const isFine = !(outcome instanceof Error) && outcome.status < 300 && !outcome.headers.warning;
      const unexpected = isFine ? undefined : await this.#loadUnexpectedResponses();
      const wait = unexpected?.retryAfter(sent, outcome, attempt);
      if (wait !== undefined) {
        log?.logRetry(session, sent, wait, attempt + 1);
        await this.#sim.sleep(wait);
        continue;
      }
      if (outcome instanceof Error) throw unexpected?.toConnectionError(session, sent, outcome);
      log?.logResponseBody(session, request, outcome);
      unexpected?.printWarnings(session, outcome);
      const body = await this.#decodeBody(outcome.body);
      const isObject = (body as KubeObject | undefined)?.kind && (body as ApiStatus).status !== 'Failure';
      if (outcome.status < 300 && (isObject || (request.client && request.client !== 'dynamic'))) return body;
      // After a 401, reload the credentials, so that a credential plugin can log in again.
      if (outcome.status === 401)
        this.#credentials = await session.config.credentials?.().catch(() => undefined);
      throw await this.#sim.load(async () =>
        (await import('./unexpected-responses.ts')).errorFromResponse(request, { ...outcome, body }),
      );
    }
  }

  async watch(request: KubectlRequest): Promise<Watch> {
    const session = this.#session;
    const sent = await this.#prepare(request);
    const log = await this.#loadRequestLog();
    log?.logRequestBody(session, request, sent);
    const done = log?.logRequest(session, sent);
    try {
      const transport = await this.#ensureConnected();
      if ('status' in transport) throw new TransportError(String(transport.body).trim());
      await this.#renewCredentials();
      const watch = await this.#startWatch(transport, this.#withCredentials(sent));
      done?.({ status: 200, headers: watch.headers ?? { 'content-type': accept.json }, body: undefined });
      const { timeout } = session.config;
      if (timeout && timeout > 0) this.#sim.after(timeout, () => watch.stop());
      return watch;
    } catch (error) {
      throw (await this.#loadUnexpectedResponses()).toConnectionError(session, sent, error as Error);
    }
  }

  hasCached(server: string): boolean {
    return cacheOf(this.#session).discovered.has(cacheKey(server));
  }

  async #startWatch(transport: Transport, request: ApiRequest): Promise<Watch> {
    const session = this.#session;
    const watch = await transport.watch(request);
    let isStopped = false;
    return {
      ...watch,
      stop: () => {
        if (!isStopped && session.interrupted) logStreamEvent(request, this.#sim, { kind: 'interrupted' });
        // HTTP/1.1 can only cancel a request by closing its connection.
        if (!isStopped && !watch.events.closed && !allowsHttp2(session.environment.env))
          session.transport = undefined;
        isStopped = true;
        watch.stop();
      },
    };
  }

  #loadUnexpectedResponses() {
    return this.#sim.load(() => import('./unexpected-responses.ts'));
  }

  async #loadRequestLog() {
    return this.#session.flags.int('v') < 6 ? undefined : this.#sim.load(() => import('./request-log.ts'));
  }

  async #prepare(request: KubectlRequest): Promise<ApiRequest> {
    const session = this.#session;
    if (session.interrupted) throw new ExitError(INTERRUPTED);
    const { server, timeout, uncompressed, repeatedHeaders } = session.config;
    const plain = session.withHeaders(request);
    const headers = { ...plain.headers, ...session.config.headers };
    const { prefix, userInfo } = parseServer(server);
    if (userInfo)
      headers.authorization = `Basic ${base64(userInfo.includes(':') ? userInfo : `${userInfo}:`)}`;
    if (uncompressed || headers.upgrade) delete headers['accept-encoding'];
    if (headers.upgrade) delete headers.accept;
    if (!headers['content-type']) delete headers['content-type'];
    const isTyped = headers.accept === accept.protobuf && headers['content-type'] === accept.json;
    const bodyBytes = isTyped && (await this.#loadProtobuf()).encodeObject(request.body as KubeObject);
    if (bodyBytes) headers['content-type'] = PROTOBUF;
    return {
      ...plain,
      path: prefix + request.path,
      headers,
      ...(bodyBytes && { bodyBytes }),
      ...(repeatedHeaders && { repeatedHeaders }),
      ...(timeout && { query: { ...request.query, timeout: formatDuration(timeout) } }),
    };
  }

  #loadProtobuf() {
    return this.#sim.load(() => import('../../api/protobuf/envelope.ts'));
  }

  async #decodeBody(body: unknown): Promise<unknown> {
    // A Kubernetes protobuf message starts with the magic bytes `k8s\0`.
    if (!(body instanceof Uint8Array) || body[0] !== 'k'.charCodeAt(0)) return body;
    const { object } = (await this.#loadProtobuf()).readObject(body);
    // Protobuf leaves out `items` when a list is empty, so add the field back.
    return object.kind.endsWith('List') && !('items' in object) ? { ...object, items: [] } : object;
  }

  /** Sends the request once. Errors are returned instead of thrown, so that the caller can decide whether to retry. */
  async #attempt({ client }: KubectlRequest, sent: ApiRequest): Promise<ApiResponse | Error> {
    const session = this.#session;
    const { timeout } = session.config;
    const done = (await this.#loadRequestLog())?.logRequest(session, sent);
    const send = (): Promise<ApiResponse> =>
      client === 'discovery' && sent.query?.timeout ? this.#sendCached(sent) : this.#send(sent);
    try {
      const response = await (timeout && timeout > 0 ? withRequestTimeout(this.#sim, timeout, send) : send());
      done?.(response);
      return response;
    } catch (error) {
      done?.();
      if (error instanceof TransportError) session.transport = undefined;
      return error as Error;
    }
  }

  /** Sends a request, and reuses the cached response if the server answers 304 Not Modified. */
  async #sendCached(request: ApiRequest): Promise<ApiResponse> {
    const { responses } = cacheOf(this.#session);
    const before = responses.get(request.path);
    // The content at a URL with a `hash` parameter never changes.
    if (before && request.query?.hash) return before;
    const { etag, 'last-modified': modified } = before?.headers ?? {};
    const conditions = {
      ...(etag && { 'if-none-match': String(etag) }),
      ...(modified && { 'if-modified-since': String(modified) }),
    };
    const response = await this.#send({ ...request, headers: { ...request.headers, ...conditions } });
    if (response.status === 200) responses.set(request.path, response);
    if (!before || response.status !== 304) return response;
    return { ...before, headers: { ...before.headers, ...response.headers } };
  }

  async #send(request: ApiRequest): Promise<ApiResponse> {
    // A request that upgrades to a stream, as in `kubectl exec`, needs its own connection.
    const transport = await (request.headers?.upgrade ? this.#dial() : this.#ensureConnected());
    if ('status' in transport) return transport;
    await this.#renewCredentials();
    for (let sent = request, count = 1; ; count++) {
      const response = await transport.roundTrip(this.#withCredentials(sent));
      this.#dropIfClosed(sent, response);
      const next = buildRedirectRequest(sent, response, this.#session.config.server);
      if (!next) return response;
      if (count === REDIRECTS_MAX) throw new TransportError(`stopped after ${REDIRECTS_MAX} redirects`);
      sent = next;
    }
  }

  #dropIfClosed(request: ApiRequest, { status }: ApiResponse): void {
    const session = this.#session;
    const { server, certificate } = { ...session.config, ...this.#credentials };
    const isHttp2 = server.startsWith('https:') && allowsHttp2(session.environment.env);
    if (isHttp2 && isLastRequest(certificate, this.#withCredentials(request), status))
      session.transport = undefined;
  }

  async #renewCredentials(): Promise<void> {
    const { expiresAt } = this.#credentials ?? {};
    if (expiresAt && expiresAt < rfc3339(this.#sim.now))
      this.#credentials = await this.#session.config.credentials?.();
  }

  #withCredentials(request: ApiRequest): ApiRequest {
    return { ...request, headers: { ...request.headers, ...this.#credentials?.headers } };
  }

  async #ensureConnected(): Promise<Transport | ApiResponse> {
    const session = this.#session;
    const transport = session.transport ?? (await this.#dial());
    if (!('status' in transport)) session.transport = transport;
    return transport;
  }

  /**
   * Opens a connection. If kubectl sends plain HTTP to an HTTPS server, this returns the server's error
   * response instead.
   */
  async #dial(): Promise<Transport | ApiResponse> {
    const session = this.#session;
    const { config, environment } = session;
    this.#credentials ??= await config.credentials?.();
    const refusal =
      session.clientConfig && (await (await this.#sim.load(() => import('./dial.ts'))).checkServer(session));
    if (refusal) return refusal;
    const { certificate } = this.#credentials ?? {};
    const transport = await environment.connect({ ...config, ...(certificate && { certificate }) });
    session.connectedAt = this.#sim.now;
    return transport;
  }
}
