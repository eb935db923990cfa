/** Follows a packet from one network namespace to another, through the nodes' routes. */
import { NODE_GATEWAY, networkOf } from '../../cni/node-network.ts';
import { type Arrival, type Link, NetworkStack, routePacket } from '../../linux/network-stack.ts';
import { type PerSimulation, perSimulation } from '../../sim/per-simulation.ts';
import { type Node, runtimes, type Sandbox } from '../tasks/task.ts';

/** A network namespace on a node. */
export interface NetworkLocation {
  readonly node: Node;
  readonly stack: NetworkStack;
}

const stacks = new WeakMap<Sandbox, NetworkStack>();
const routed = new WeakSet<Node>();

/** Returns a sandbox's network namespace, or the node's if there's no sandbox or it uses `hostNetwork`. */
export function stackOf(node: Node, sandbox?: Sandbox): NetworkStack {
  if (!sandbox?.network) return hostStack(node);
  const cached = stacks.get(sandbox);
  if (cached) return cached;
  const stack = networkOf(node.cni).pods.get(sandbox.id) ?? new NetworkStack();
  for (const [name, value] of Object.entries(sandbox.spec.linux.sysctl ?? {}))
    stack.sysctls.set(name, value.replace(' ', '\t'));
  stacks.set(sandbox, stack);
  return stack;
}

/**
 * Returns the node's network namespace. On first use, adds routes to other nodes' Pods, as a network add-on
 * would.
 */
function hostStack(node: Node): NetworkStack {
  const { host } = networkOf(node.cni);
  if (routed.has(node)) return host;
  routed.add(node);
  const link = host.links.get('eth0') as Link;
  for (const [via, other] of nodesOf(node.sim))
    if (other !== node) host.routes.push({ destination: other.cni.podCidr, link, via });
  return host;
}

function send(from: NetworkLocation, address: string): NetworkLocation | Extract<Arrival, string> {
  let { node } = from;
  const { sim } = node;
  hostStack(node);
  const stack = routePacket(from.stack, address, (next) => {
    const other = nodesOf(sim).get(next);
    if (sim.outages.has(node.name)) return 'unreachable';
    if (next === NODE_GATEWAY) return 'outside';
    if (!other || sim.outages.has(other.name)) return 'unreachable';
    node = other;
    return hostStack(other);
  });
  return typeof stack === 'string' ? stack : { node, stack };
}

/**
 * Routes a packet to `address`, and a reply back to `source`. Returns the destination, or why that failed.
 */
export function roundTrip(
  from: NetworkLocation,
  source: string,
  address: string,
): NetworkLocation | Extract<Arrival, string> {
  const destination = send(from, address);
  if (typeof destination === 'string' || destination.stack === from.stack) return destination;
  const back = send(destination, source);
  return typeof back !== 'string' && back.stack === from.stack ? destination : 'timeout';
}

/** The nodes, by their addresses. */
export const nodesOf: PerSimulation<ReadonlyMap<string, Node>> = perSimulation(
  (sim) => new Map([...runtimes(sim).values()].map((node) => [node.cni.nodeAddress, node])),
);
