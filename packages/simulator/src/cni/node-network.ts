/**
 * The namespaces, veth pairs and routes that the ptp CNI plugin sets up. Source: containernetworking/plugins
 * 1.9.1.
 */
import {
  addressValue,
  DEFAULT_ROUTE,
  formatIpv4,
  NetworkStack,
  rangeSize,
  withoutPrefix,
} from '../linux/network-stack.ts';
import type { CniResult, CniState } from './plugin.ts';

/** The address of the nodes' default gateway. */
export const NODE_GATEWAY = '172.18.0.1';

export interface NodeNetwork {
  readonly host: NetworkStack;
  /** Each Pod's network namespace, by sandbox ID. */
  readonly pods: Map<string, NetworkStack>;
}

const networks = new WeakMap<CniState, NodeNetwork>();

/** Returns a node's network, after building the veth pairs that ptp has added since the last call. */
export function networkOf(node: CniState): NodeNetwork {
  const network = networks.get(node) ?? { host: createHostStack(node.nodeAddress), pods: new Map() };
  networks.set(node, network);
  for (const [id, result] of node.newPairs) network.pods.set(id, connect(network.host, result));
  node.newPairs.clear();
  return network;
}

function createHostStack(address: string): NetworkStack {
  const host = new NetworkStack();
  const mac = `02:42${addressValue(address).toString(16).replace(/../g, ':$&')}`;
  const link = host.addLink('eth0', mac, `${address}/16`);
  host.routes.push(
    { destination: DEFAULT_ROUTE, link, via: NODE_GATEWAY },
    { destination: subnetOf(`${address}/16`), link, scope: 'link', source: address },
  );
  return host;
}

/**
 * Creates a Pod's network namespace, and connects it to the node with a veth pair. The node is the Pod's only
 * neighbor, so even packets for the Pod's own subnet go through the gateway.
 */
function connect(host: NetworkStack, { interfaces = [], ips = [], routes = [] }: CniResult): NetworkStack {
  const [outer, inner] = interfaces;
  const pod = new NetworkStack(inner?.sandbox?.split('/').pop());
  if (!outer || !inner || !ips[0]) return pod;
  const { address, gateway = '' } = ips[0];
  const source = withoutPrefix(address);
  const link = pod.addLink(inner.name, inner.mac, address);
  link.peer = host.addLink(outer.name, outer.mac, `${gateway}/32`);
  link.peer.peer = link;
  pod.routes.push(
    { destination: gateway, link, scope: 'link', source },
    { destination: subnetOf(address), link, via: gateway, source },
    ...routes.map(({ dst }) => ({ destination: dst, link, via: gateway })),
  );
  host.routes.push({ destination: source, link: link.peer, scope: 'host' });
  return pod;
}

/** Returns an address's subnet: `10.244.1.2/24` becomes `10.244.1.0/24`. */
export const subnetOf = (address: string): string =>
  address.replace(/[^/]+/, formatIpv4(addressValue(address) - (addressValue(address) % rangeSize(address))));

/** Finds the Pod address and port that the portmap plugin forwards a TCP `hostPort` to. */
export function forwardedPort(
  { portMaps }: CniState,
  port: number,
): { address: string; port: number } | undefined {
  for (const { runtimeConfig, prevResult } of portMaps.values()) {
    const mapping = runtimeConfig?.portMappings.find(
      ({ HostPort, Protocol }) => HostPort === port && Protocol === 'tcp',
    );
    if (mapping)
      return { address: withoutPrefix(prevResult?.ips?.[0]?.address ?? ''), port: mapping.ContainerPort };
  }
  return undefined;
}
