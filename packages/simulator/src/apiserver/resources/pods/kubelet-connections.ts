/**
 * Connects to the kubelet of a Pod's node, for logs, exec and attach.
 * Source: pkg/registry/core/pod/strategy.go (`LogLocation`, `streamLocation`), pkg/kubelet/client, 1.36.4.
 */

import type { ApiRequest } from '../../../api/client/client.ts';
import {
  kubeletServers,
  type OutputStream,
  type PortForwarder,
  type ProcessStream,
} from '../../../api/client/pod-streams.ts';
import type { Node, Pod } from '../../../api/generated/core-v1.ts';
import { goTimeError } from '../../../api/go-json/go-time.ts';
import { type DeepReadonly, type KubeObject, objectKey } from '../../../api/object.ts';
import { badRequest, forbidden, invalid, notFound, StatusError } from '../../../api/status.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import { STEP } from '../../../sim/step.ts';
import { seconds } from '../../../sim/time.ts';
import { attributesOf } from '../../authorization.ts';
import { parseIntegerParam } from '../../decoding/options.ts';
import type { RequestContext } from '../../request/request-context.ts';
import type { Resource } from '../../resource.ts';
import type { NonResourceResponse } from '../../responses.ts';
import { admitConnection } from './admit-connection.ts';
import { findKubeletEndpoint } from './kubelet-endpoint.ts';
import { relayLog, relayPorts, relayProcess } from './relayed-streams.ts';

const DIAL_TIMEOUT_MICROS = seconds(30);

export async function podLog(context: RequestContext, pods: Resource): Promise<NonResourceResponse> {
  checkLogOptions(context);
  const pod = await podOf(context, pods);
  const container = containerOf(pod, context.request.query?.container);
  if (!pod.spec.nodeName) return { status: 204, body: '', contentType: '' };
  return {
    status: 200,
    body: await callKubelet(context, pods, pod, 'containerLogs', container),
    contentType: 'text/plain',
  };
}

export const connectTo =
  (action: 'exec' | 'attach' | 'portForward') =>
  async (context: RequestContext, pods: Resource): Promise<{ status: number; body: unknown }> => {
    await admitConnection(context, pods, optionsOf(context.request, action));
    await checkMayCreate(context);
    const pod = await podOf(context, pods);
    const container = action === 'portForward' ? '' : containerOf(pod, context.request.query?.container);
    if (!pod.spec.nodeName) throw badRequest(`pod ${pod.metadata.name} does not have a host assigned`);
    return { status: 101, body: await callKubelet(context, pods, pod, action, container) };
  };

function optionsOf(request: ApiRequest, action: string): Pick<KubeObject, 'kind' | 'apiVersion'> {
  const { query = {} } = request;
  const command = commandOf(request);
  return {
    kind: `Pod${action.charAt(0).toUpperCase()}${action.slice(1)}Options`,
    apiVersion: 'v1',
    ...Object.fromEntries(
      ['stdin', 'stdout', 'stderr', 'tty']
        .filter((name) => /^(true|1)$/.test(query[name] ?? ''))
        .map((name) => [name, true]),
    ),
    ...(query.container && { container: query.container }),
    ...(query.ports && { ports: query.ports.split(',').map(Number) }),
    ...(command.length > 0 && { command }),
  };
}

/** Throws a 400 or 422 for invalid log options. Source: pkg/apis/core/validation `ValidatePodLogOptions`. */
function checkLogOptions({ info, request: { query = {} } }: RequestContext): void {
  const wrongTime = query.sinceTime ? goTimeError(query.sinceTime, 0) : undefined;
  if (wrongTime) throw badRequest(wrongTime);
  const errors = new ErrorList();
  const positive = (name: string): void => {
    const value = parseIntegerParam(query[name]);
    if (value !== undefined && value < 1) errors.invalid(name, value, 'must be greater than 0');
  };
  errors.notNegative('tailLines', parseIntegerParam(query.tailLines));
  positive('limitBytes');
  if (query.sinceSeconds && query.sinceTime)
    errors.forbidden('[]', 'at most one of `sinceTime` or `sinceSeconds` may be specified');
  else positive('sinceSeconds');
  if (query.stream !== undefined) errors.forbidden('stream', 'may not be specified');
  if (errors.causes.length > 0) throw invalid({ group: '', kind: 'PodLogOptions' }, info.name, errors.causes);
}

/**
 * Throws a 403 unless the user has the `create` permission. A WebSocket opens with a GET, so `get` alone
 * would otherwise allow exec. Source: pkg/registry/core/pod/rest/authorize.go.
 */
async function checkMayCreate({ server, info, user }: RequestContext): Promise<void> {
  if (info.verb === 'create') return;
  const { decision, reason } = await server.decide(attributesOf(user, { ...info, verb: 'create' }));
  if (decision !== 'Allow') throw forbidden(info, info.name, reason);
}

async function podOf({ server, info }: RequestContext, pods: Resource): Promise<DeepReadonly<Pod>> {
  return (await server.storage.get(pods, info.namespace, info.name)) as unknown as DeepReadonly<Pod>;
}

/** Returns the requested container's name, or by default the Pod's only container. Otherwise throws a 400. */
function containerOf({ metadata, spec }: DeepReadonly<Pod>, requested: string | undefined): string {
  const { initContainers = [], containers, ephemeralContainers = [] } = spec;
  const all = [...initContainers, ...containers, ...ephemeralContainers].map(({ name }) => name);
  if (requested) {
    if (!all.includes(requested))
      throw badRequest(`container ${requested} is not valid for pod ${metadata.name}`);
    return requested;
  }
  if (containers.length === 1) return containers[0]?.name ?? '';
  throw badRequest(
    `a container name must be specified for pod ${metadata.name}, choose one of: [${all.join(' ')}]`,
  );
}

async function callKubelet(
  context: RequestContext,
  pods: Resource,
  pod: DeepReadonly<Pod>,
  action: string,
  container: string,
): Promise<unknown> {
  const { server, request } = context;
  const { sim } = server;
  const { metadata, spec } = pod;
  const { nodeName = '' } = spec;
  const node = server.lookup<Node>('', 'nodes', '', nodeName);
  if (!node) throw notFound(pods, nodeName);
  const { host, port, lookupError } = findKubeletEndpoint(sim, node);
  if (action !== 'containerLogs' && request.cannotUpgrade) throw badRequest('Upgrade request required');
  const path = `/${[action, metadata.namespace, metadata.name, ...(container ? [container] : [])].join('/')}`;
  const component = `kubelet/${nodeName}`;
  const address = `${host}:${port}`;
  // If the kubelet speaks WebSockets itself, the API server only passes the connection on.
  const passesOn = node.status.declaredFeatures?.includes('ExtendWebSocketsToKubelet');
  const upgrade = passesOn && request.headers?.upgrade === 'websocket' ? 'WebSocket' : 'SPDY';
  const target = { pod: objectKey(pod), node: nodeName };
  const began = sim.now;
  while (sim.outages.has(component) && sim.now < began + DIAL_TIMEOUT_MICROS) await sim.sleep('1s');
  const isLost = sim.outages.has(component);
  const kubelet = lookupError ? undefined : kubeletServers(sim).get(component);
  server.emit('kubelet.called', STEP.runc, {
    request: context.id,
    ...target,
    container,
    address,
    path,
    protocol: action === 'containerLogs' ? 'HTTPS' : upgrade,
    outcome: isLost ? 'timed out' : kubelet ? 'connected' : 'refused',
    micros: sim.now - began,
  });
  if (!kubelet || isLost) {
    const why = lookupError
      ? `dial tcp: ${lookupError}`
      : `dial tcp ${address}: ${isLost ? 'i/o timeout' : 'connect: connection refused'}`;
    const url = `https://${address}${path}${queryOf(request, action)}`;
    if (action === 'containerLogs') throw new StatusError(500, '', `Get "${url}": ${why}`);
    if (passesOn || action === 'portForward') throw new StatusError(500, '', `error dialing backend: ${why}`);
    throw internalError(`error sending request: Post "${url}": ${why}`);
  }
  const { status, body } = await kubelet({
    path,
    query: request.query ?? {},
    command: commandOf(request),
    stdin: request.bodyText ?? '',
  });
  if (status < 400) {
    if (typeof body === 'string') return body;
    const route = { context, ...target };
    if (action === 'containerLogs') return relayLog(route, body as OutputStream);
    if (action === 'portForward') return relayPorts(route, body as PortForwarder<unknown>);
    return relayProcess(route, body as ProcessStream);
  }
  const isRefused = status === 401 || String(body).startsWith('Authorization error');
  // If the kubelet refuses a connection, pass its message to the client unchanged.
  if (status === 503 || (isRefused && action !== 'containerLogs'))
    throw new StatusError(500, '', String(body));
  if (status === 401) {
    const message = `the server has asked for the client to provide credentials ( pods/log ${metadata.name})`;
    throw new StatusError(401, 'Unauthorized', message);
  }
  if (isRefused) throw internalError(String(body));
  // The "Internal error" prefix appears twice: from the runtime's stream server, and from the API server.
  if (status === 500)
    throw internalError(internalError(`error executing command in container: ${body}`).message);
  throw status === 404 ? new StatusError(404, 'NotFound', String(body)) : badRequest(String(body));
}

const internalError = (why: string): StatusError =>
  new StatusError(500, 'InternalError', `Internal error occurred: ${why}`);

const commandOf = ({ query, repeatedQuery }: ApiRequest): readonly string[] =>
  repeatedQuery?.command ?? (query?.command === undefined ? [] : [query.command]);

const logOptions = [
  'follow',
  'limitBytes',
  'previous',
  'sinceSeconds',
  'sinceTime',
  'tailLines',
  'timestamps',
] as const;
const streams = { stderr: 'error', stdin: 'input', stdout: 'output', tty: 'tty' };

/** The query string for the kubelet, in the order in which Go prints it. */
function queryOf(request: ApiRequest, action: string): string {
  const { query = {} } = request;
  const pairs =
    action === 'containerLogs'
      ? logOptions.flatMap((name) => (query[name] ? [[name, query[name]]] : []))
      : [
          ...commandOf(request).map((word) => ['command', word]),
          ...Object.entries(streams).flatMap(([name, short]) =>
            query[name] === 'true' ? [[short, '1']] : [],
          ),
        ];
  const text = pairs.map((pair) => pair.map((part = '') => encodeURIComponent(part)).join('=')).join('&');
  return text && `?${text.replaceAll('%20', '+')}`;
}
