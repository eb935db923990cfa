/**
 * One probe of a container: a command, an HTTP request, a connection, or a gRPC health check.
 * Source: pkg/kubelet/prober/prober.go, pkg/probe/{exec,http,tcp,grpc}, 1.36.4.
 */

import { openUrl } from '../../api/client/pod-streams.ts';
import { goQuote } from '../../api/encoding/go-quote.ts';
import type { HTTPGetAction, Probe } from '../../api/generated/core-v1.ts';
import { KUBERNETES_RELEASE } from '../../api/kubernetes-version.ts';
import type { DeepReadonly } from '../../api/object.ts';
import { CriError } from '../../api/types/cri-v1.ts';
import {
  ConnectionError,
  type HttpResponse,
  type Listener,
  LOOPBACK,
  portForwardUrls,
} from '../../linux/network.ts';
import { waitUntil } from '../../linux/open-requests.ts';
import type { ReadonlyContainer } from '../../plugin-api/scheduling/readonly-pod.ts';
import { formatDuration, type Micros, seconds } from '../../sim/time.ts';
import { withTimeout } from '../../sim/with-timeout.ts';
import { expandVariables } from '../containers/expansion.ts';
import type { WorkerContext } from '../worker-context.ts';
import { formatUrl, type ProbeUrl, probeUrl, redirectedUrl, requestPath } from './probe-url.ts';

export interface ProbeTarget {
  readonly container: ReadonlyContainer;
  readonly containerId: string;
  /** The sandbox that has `podIP`, or undefined if no sandbox has that address anymore. */
  readonly podSandboxId: string | undefined;
  readonly podIP: string;
}

/** One run of a probe. `limit` is its timeout. */
type Attempt = ProbeTarget & { readonly context: WorkerContext; readonly limit: Micros };

export interface ProbeResult {
  /** `unknown` means that the probe itself failed, so its result doesn't count. */
  readonly result: 'success' | 'failure' | 'unknown';
  readonly output: string;
  /** Set if the probe succeeded but its output should be reported as a warning. */
  readonly warns?: true;
}

const success: ProbeResult = { result: 'success', output: '' };
const failure = (output: string): ProbeResult => ({ result: 'failure', output });

export function runProbe(
  context: WorkerContext,
  probe: DeepReadonly<Probe>,
  target: ProbeTarget,
): Promise<ProbeResult> {
  const attempt = { ...target, context, limit: seconds(probe.timeoutSeconds ?? 1) };
  if (probe.exec) return execProbe(attempt, probe.exec.command ?? []);
  if (probe.httpGet) return httpProbe(attempt, probe.httpGet);
  if (probe.tcpSocket) return tcpProbe(attempt, probe.tcpSocket.port, probe.tcpSocket.host);
  return grpcProbe(attempt, probe.grpc?.port ?? 0);
}

async function execProbe(
  { context, container, containerId, limit }: Attempt,
  specCommand: readonly string[],
): Promise<ProbeResult> {
  // The prober only reads the spec, so a variable with `valueFrom` is empty.
  const variables = new Map(container.env?.map(({ name, value = '' }) => [name, value]));
  const command = specCommand.map((word) => expandVariables(word, variables));
  const request = { containerId, cmd: command, timeout: String(limit / 1_000_000) };
  try {
    const { exitCode, stdout = '', stderr = '' } = await context.cri.call('ExecSync', request);
    return exitCode ? failure(stdout + stderr) : { ...success, output: stdout + stderr };
  } catch (error) {
    if (!(error instanceof CriError)) throw error;
    if (error.code === 'DeadlineExceeded')
      return failure(
        `command timed out: ${goQuote(command.join(' '))} timed out after ${formatDuration(limit)}`,
      );
    return { result: 'unknown', output: String(error) };
  }
}

const REQUESTS_MAX = 10;

/** Runs an HTTP probe. Follows redirects, unless they lead to another host. */
async function httpProbe(target: Attempt, action: DeepReadonly<HTTPGetAction>): Promise<ProbeResult> {
  const { scheme = 'HTTP', port, path = '/', host = target.podIP, httpHeaders = [] } = action;
  const number = portNumber(port, target.container);
  if (number === undefined) return invalidPortResult(port);
  const headers = Object.fromEntries(httpHeaders.map(({ name, value }) => [name.toLowerCase(), value]));
  let url = probeUrl(scheme, host, number, path);
  for (let count = 1; ; count++) {
    const response = await get(target, url, headers);
    if (typeof response === 'string') return failure(`Get "${formatUrl(url)}": ${response}`);
    const { status, body } = response;
    if (status < 200 || status >= 400) return failure(`HTTP probe failed with statuscode: ${status}`);
    if (status < 300) return { ...success, output: body };
    const location = /30[12378]/.test(`${status}`) && response.headers['Location'];
    const next = location && redirectedUrl(url, location);
    if (!next || next.host !== host)
      return { ...success, output: `Probe terminated redirects, Response body: ${body}`, warns: true };
    if (count === REQUESTS_MAX) return failure(`Get "${location}": stopped after ${REQUESTS_MAX} redirects`);
    url = next;
  }
}

/** Sends one GET request. Returns the response, or the error message that Go's HTTP client would give. */
async function get(
  target: Attempt,
  url: ProbeUrl,
  headers: Readonly<Record<string, string>>,
): Promise<HttpResponse | string> {
  const address = `${url.host}:${url.port}`;
  const timeoutMessage = 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)';
  const listener = await dial(target, url.host, url.port);
  if (isTimeout(listener)) return timeoutMessage;
  if (listener instanceof ConnectionError || !listener.http) return describeDialError(address, listener);
  if (url.scheme === 'https' && !listener.tls) return 'http: server gave HTTP response to HTTPS client';
  if (url.scheme === 'http' && listener.tls === true) return { status: 400, headers: {}, body: '' };
  const request = {
    method: 'GET',
    path: requestPath(url),
    headers: {
      host: url.authority,
      'user-agent': `kube-probe/${KUBERNETES_RELEASE}`,
      accept: '*/*',
      ...headers,
    },
    body: '',
    client: clientAddress(target.context, target.podIP, url.host),
  };
  const { http } = listener;
  const { sim } = target.context;
  const wait = waitUntil({ sim }, target.limit / 1_000_000);
  const response = await withTimeout(sim, target.limit, () => orConnectionError(() => http(request, wait)));
  if (!response || isTimeout(response)) return timeoutMessage;
  return response instanceof ConnectionError ? 'EOF' : response;
}

async function tcpProbe(target: Attempt, port: number | string, host = target.podIP): Promise<ProbeResult> {
  const number = portNumber(port, target.container);
  if (number === undefined) return invalidPortResult(port);
  const listener = await dial(target, host, number);
  return listener instanceof ConnectionError
    ? failure(describeDialError(`${host}:${number}`, listener))
    : success;
}

async function grpcProbe(
  { context, podSandboxId = '', podIP, limit }: Attempt,
  port: number,
): Promise<ProbeResult> {
  const listener = await connectToPort(context, podSandboxId, port);
  const address = `${podIP}:${port}`;
  if (listener instanceof ConnectionError) {
    // The client tries to connect until its time is up.
    await context.sim.sleep(limit);
    const span = formatDuration(limit);
    return failure(
      `timeout: failed to connect service "${address}" within ${span}: context deadline exceeded`,
    );
  }
  if (listener.grpcHealth === undefined)
    return failure('error: this server does not implement the grpc health protocol (grpc.health.v1.Health)');
  const status = listener.grpcHealth();
  return status === 'SERVING' ? success : failure(`service unhealthy (responded with "${status}")`);
}

const isTimeout = (outcome: unknown): boolean =>
  outcome instanceof ConnectionError && outcome.reason === 'timeout';

/** Calls `action`. If it throws a ConnectionError, returns the error instead. */
export async function orConnectionError<T>(action: () => T | Promise<T>): Promise<T | ConnectionError> {
  try {
    return await action();
  } catch (error) {
    if (error instanceof ConnectionError) return error;
    throw error;
  }
}

/**
 * Returns the source IP that a Pod sees on the kubelet's requests: normally the Pod's gateway (x.x.x.1). With
 * `hostNetwork`, it's the node's IP, or the loopback address for a request to localhost.
 */
export function clientAddress({ hostIP }: WorkerContext, podIP: string, host = podIP): string {
  if (podIP !== hostIP) return podIP.replace(/\d+$/, '1');
  return host === LOOPBACK || host === 'localhost' ? LOOPBACK : hostIP;
}

/** Connects to a port of the Pod. If the packets get lost, it waits for the probe's timeout. */
async function dial({ context, podSandboxId, podIP, limit }: Attempt, host: string, port: number) {
  const from = clientAddress(context, podIP, host) === LOOPBACK ? 'sandbox' : 'node';
  const outcome = podSandboxId
    ? await connectToPort(context, podSandboxId, port, from)
    : new ConnectionError('timeout');
  if (isTimeout(outcome)) await context.sim.sleep(limit);
  return outcome;
}

/**
 * Connects to a sandbox's port. It bypasses the CRI client, because the network works even while the runtime is
 * stopped.
 */
export async function connectToPort(
  { sim, options }: WorkerContext,
  podSandboxId: string,
  port: number,
  from: 'node' | 'sandbox' = 'node',
): Promise<Listener | ConnectionError> {
  try {
    const { url } = await options.runtime.PortForward({ podSandboxId, port: [port] });
    const open = openUrl(portForwardUrls(sim), url);
    return await open(port, from === 'node');
  } catch (error) {
    if (error instanceof ConnectionError) return error;
    if (error instanceof CriError) return new ConnectionError('refused');
    throw error;
  }
}

export function describeDialError(address: string, outcome: Listener | ConnectionError): string {
  const reason = outcome instanceof ConnectionError ? outcome.reason : 'refused';
  if (reason === 'timeout') return `dial tcp ${address}: i/o timeout`;
  return `dial tcp ${address}: connect: ${reason === 'unreachable' ? 'no route to host' : 'connection refused'}`;
}

/** Resolves a port number or the name of a container port. Returns undefined if the port is invalid. */
export function portNumber(port: number | string, { ports = [] }: ReadonlyContainer): number | undefined {
  const number = ports.find(({ name }) => name === port)?.containerPort ?? Number(port);
  return number > 0 && number < 65_536 ? number : undefined;
}

const invalidPortResult = (port: number | string): ProbeResult => ({
  result: 'unknown',
  output: `strconv.Atoi: parsing "${port}": invalid syntax`,
});
