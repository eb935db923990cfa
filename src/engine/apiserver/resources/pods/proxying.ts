/**
 * Requests that the API server passes on: to a program in a Pod, directly or by a Service, and to a kubelet.
 * Source: pkg/registry/core/{pod/strategy.go,service/storage/storage.go,node/strategy.go} `ResourceLocation`,
 * apimachinery pkg/util/proxy.
 */

import { kubeletServers } from '../../../api/client/pod-streams.ts';
import type { Pod, Service } from '../../../api/generated/core-v1.ts';
import type { Endpoints } from '../../../api/generated/endpoints-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import { badRequest, notFound, StatusError } from '../../../api/status.ts';
import { RandomStream } from '../../../sim/random.ts';
import { podNetwork } from '../../pod-network.ts';
import type { RequestContext } from '../../request/request-context.ts';
import type { Connect, Resource } from '../../resource.ts';
import { admitConnection } from './admit-connection.ts';

interface Target {
  readonly address: string;
  readonly port: number;
}

const OWN_ADDRESS = '172.18.0.2';
const KUBELET_PORT = '10250';

export const proxyToPod: Connect = async (context, pods) => {
  await admitProxy(context, pods);
  const { name, port } = partsOf(context, 'pod');
  const pod = (await stored(context, pods, name)) as DeepReadonly<Pod>;
  const declared = pod.spec.containers.flatMap(({ ports = [] }) => ports)[0]?.containerPort;
  const { podIP } = pod.status;
  if (!podIP) throw badRequest('address not allowed');
  return passOn(context, { address: podIP, port: Number(port || declared || 80) });
};

export const proxyToService: Connect = async (context, services) => {
  await admitProxy(context, services);
  const { server, info } = context;
  const { name, port } = partsOf(context, 'service');
  let portName = port;
  if (/^\d+$/.test(port)) {
    const { spec } = (await stored(context, services, name)) as DeepReadonly<Service>;
    const found = spec?.ports?.find((each) => each.port === Number(port));
    if (!found) throw unavailable(`no service port ${port} found for service "${name}"`);
    portName = found.name ?? '';
  }
  const endpoints = server.lookup<Endpoints>('', 'endpoints', info.namespace, name);
  if (!endpoints) throw notFound({ group: '', resource: 'endpoints' }, name);
  const { subsets = [] } = endpoints;
  if (subsets.length === 0) throw unavailable(`no endpoints available for service "${name}"`);
  const targets = subsets.flatMap(({ addresses = [], ports = [] }) => {
    const found = ports.find((each) => (each.name ?? '') === portName);
    return found ? addresses.map(({ ip }) => ({ address: ip, port: found.port })) : [];
  });
  if (targets.length === 0) throw unavailable(`no endpoints available for service "${info.name}"`);
  const random = new RandomStream(server.sim.seed, `proxy/${context.id}`);
  return passOn(context, targets[random.below(targets.length)] as Target);
};

/** Only the kubelet's own port: nothing else listens on a node. */
export const proxyToNode: Connect = async (context, nodes) => {
  await admitProxy(context, nodes);
  const { name, port } = partsOf(context, 'node');
  await stored(context, nodes, name);
  const kubelet = kubeletServers(context.server.sim).get(`kubelet/${name}`);
  if (!kubelet || (port && port !== KUBELET_PORT)) throw unreachable(`${name}:${port}`, 'connection refused');
  const path = pathBelow(context);
  const known = /^\/(containerLogs|metrics)\//.test(path);
  const { status, body } = known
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
function partsOf({ info }: RequestContext, what: string): { readonly name: string; readonly port: string } {
  const [, , name = '', port = ''] = /^(?:(https?|):(?=.*:))?([^:]+)(?::([^:]*))?$/.exec(info.name) ?? [];
  if (!name) throw badRequest(`invalid ${what} request ${JSON.stringify(info.name)}`);
  return { name, port };
}

const stored = ({ server, info }: RequestContext, resource: Resource, name: string): Promise<unknown> =>
  server.storage.get(resource, info.namespace, name);

/** The path after `/proxy`, such as `/index.html`. */
function pathBelow({ request, info }: RequestContext): string {
  const [, rest = ''] = request.path.split(`/${info.name}/proxy`);
  return rest;
}

async function passOn(context: RequestContext, target: Target): ReturnType<Connect> {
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
      client: OWN_ADDRESS,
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
