/**
 * Handles the `proxy` subresources, which forward a request to a Pod, a Service's Pod or a node's kubelet.
 * Source: pkg/registry/core/{pod/strategy.go,service/storage/storage.go,node/strategy.go} `ResourceLocation`,
 * apimachinery pkg/util/proxy.
 */

import { kubeletServers } from '../../../api/client/pod-streams.ts';
import type { Node, Pod, Service } from '../../../api/generated/core-v1.ts';
import type { Endpoints } from '../../../api/generated/endpoints-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import { badRequest, notFound, StatusError } from '../../../api/status.ts';
import { RandomStream } from '../../../sim/random.ts';
import { podNetwork } from '../../pod-network.ts';
import type { RequestContext } from '../../request/request-context.ts';
import type { Connect, Resource } from '../../resource.ts';
import { admitConnection } from './admit-connection.ts';
import { findKubeletEndpoint } from './kubelet-endpoint.ts';

interface Target {
  readonly address: string;
  readonly port: number;
}

const API_SERVER_ADDRESS = '172.18.0.2';
/** Matches loopback, link-local and unspecified addresses, which the API server doesn't proxy to. */
const LOCAL_ADDRESS = /^(?:127\.|169\.254\.|0\.0\.0\.0$|\[::1?\]|\[fe80:)/;

export const proxyToPod: Connect = async (context, pods) => {
  await admitProxy(context, pods);
  const { name, port } = parseTarget(context, 'pod');
  const pod = (await getStored(context, pods, name)) as DeepReadonly<Pod>;
  const declared = pod.spec.containers.flatMap(({ ports = [] }) => ports)[0]?.containerPort;
  const { podIP } = pod.status;
  if (!podIP) throw badRequest('address not allowed');
  return forward(context, { address: podIP, port: Number(port || declared || 80) });
};

export const proxyToService: Connect = async (context, services) => {
  await admitProxy(context, services);
  const { server, info } = context;
  const { name, port } = parseTarget(context, 'service');
  let portName = port;
  if (/^\d+$/.test(port)) {
    const { spec } = (await getStored(context, services, name)) as DeepReadonly<Service>;
    const matchingPort = spec?.ports?.find((each) => each.port === Number(port));
    if (!matchingPort) throw unavailable(`no service port ${port} found for service "${name}"`);
    portName = matchingPort.name ?? '';
  }
  const endpoints = server.lookup<Endpoints>('', 'endpoints', info.namespace, name);
  if (!endpoints) throw notFound({ group: '', resource: 'endpoints' }, name);
  const { subsets = [] } = endpoints;
  if (subsets.length === 0) throw unavailable(`no endpoints available for service "${name}"`);
  const targets = subsets.flatMap(({ addresses = [], ports = [] }) => {
    const matchingPort = ports.find((each) => (each.name ?? '') === portName);
    return matchingPort ? addresses.map(({ ip }) => ({ address: ip, port: matchingPort.port })) : [];
  });
  if (targets.length === 0) throw unavailable(`no endpoints available for service "${info.name}"`);
  const random = new RandomStream(server.sim.seed, `proxy/${context.id}`);
  return forward(context, targets[random.below(targets.length)] as Target);
};

/** Proxies a request to a node's kubelet. Other ports are refused, because nothing else listens there. */
export const proxyToNode: Connect = async (context, nodes) => {
  await admitProxy(context, nodes);
  const { name, port } = parseTarget(context, 'node');
  const node = (await getStored(context, nodes, name)) as DeepReadonly<Node>;
  const { host, port: kubeletPort, lookupError } = findKubeletEndpoint(context.server.sim, node);
  if (lookupError) throw badRequest(lookupError);
  if (LOCAL_ADDRESS.test(host)) throw badRequest('address not allowed');
  const kubelet = kubeletServers(context.server.sim).get(`kubelet/${name}`);
  if (!kubelet || (port && Number(port) !== kubeletPort))
    throw unreachable(`${host}:${port || kubeletPort}`, 'connection refused');
  const path = pathBelow(context);
  const isSupportedPath = /^\/(containerLogs|metrics)\//.test(path);
  const { status, body } = isSupportedPath
    ? await kubelet({ path, query: context.request.query ?? {}, command: [], stdin: '' })
    : { status: 404, body: '404 page not found\n' };
  return { status, body, contentType: 'text/plain; charset=utf-8' };
};

function admitProxy(context: RequestContext, resource: Resource): Promise<void> {
  const path = pathBelow(context);
  const options = { kind: `${resource.kind}ProxyOptions`, apiVersion: 'v1', ...(path && { path }) };
  return admitConnection(context, resource, options);
}

/** Parses a proxy target: `web`, `web:80` or `http:web:80`. */
function parseTarget(
  { info }: RequestContext,
  what: string,
): { readonly name: string; readonly port: string } {
  const [, , name = '', port = ''] = /^(?:(https?|):(?=.*:))?([^:]+)(?::([^:]*))?$/.exec(info.name) ?? [];
  if (!name) throw badRequest(`invalid ${what} request ${JSON.stringify(info.name)}`);
  return { name, port };
}

const getStored = ({ server, info }: RequestContext, resource: Resource, name: string): Promise<unknown> =>
  server.storage.get(resource, info.namespace, name);

/** The path after `/proxy`, such as `/index.html`. */
function pathBelow({ request, info }: RequestContext): string {
  const [, rest = ''] = request.path.split(`/${info.name}/proxy`);
  return rest;
}

async function forward(context: RequestContext, target: Target): ReturnType<Connect> {
  const { server, request } = context;
  const { load } = podNetwork(server.sim);
  const query = Object.entries(request.query ?? {})
    .map((pair) => pair.map(encodeURIComponent).join('='))
    .join('&');
  const { host: _, ...headers } = request.headers ?? {};
  try {
    const network = await load?.();
    if (!network) throw new Error('No route to host');
    const response = await network.request(target, {
      method: request.method,
      // A real server redirects an empty path to `/`.
      path: (pathBelow(context) || '/') + (query && `?${query}`),
      headers: { ...headers, host: `${target.address}:${target.port}` },
      body: request.bodyText ?? '',
      client: API_SERVER_ADDRESS,
    });
    const type = Object.entries(response.headers).find(
      ([name]) => name.toLowerCase() === 'content-type',
    )?.[1];
    return { status: response.status, body: response.body, contentType: type ?? 'text/plain; charset=utf-8' };
  } catch (error) {
    if (!(error instanceof Error) || error.name !== 'ConnectionError') throw error;
    throw unreachable(`${target.address}:${target.port}`, error.message.toLowerCase());
  }
}

const unavailable = (message: string): StatusError => new StatusError(503, 'ServiceUnavailable', message);

const unreachable = (address: string, why: string): StatusError =>
  unavailable(`error trying to reach service: dial tcp ${address}: connect: ${why}`);
