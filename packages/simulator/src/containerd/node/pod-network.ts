/**
 * The network as a Pod's processes see it: listening ports, DNS lookups, and connections to Pods and
 * Services.
 */

import { forwardedPort, NODE_GATEWAY, networkOf } from '../../cni/node-network.ts';
import { serviceNetworkOf } from '../../linux/cluster-network.ts';
import type { MountNamespace } from '../../linux/mounts.ts';
import {
  ANY_PORT,
  type Connection,
  ConnectionError,
  type Listener,
  LOOPBACK,
  type NetworkNamespace,
  type ServiceRoute,
} from '../../linux/network.ts';
import { type NetworkStack, routePacket } from '../../linux/network-stack.ts';
import type { Wait } from '../../linux/streams.ts';
import type { Simulation } from '../../sim/simulation.ts';
import { type Micros, millis, seconds } from '../../sim/time.ts';
import { type Node, nodeNameOf, runtimes, type Sandbox } from '../tasks/task.ts';
import { createResolver, OUTSIDE_ADDRESS } from './resolver.ts';
import { type NetworkLocation, nodesOf, roundTrip, stackOf } from './routing.ts';
import { flushPortOpened, TrafficEvents } from './traffic-events.ts';

export const CONNECT_MICROS: Micros = millis(1);

/** Starts a sandbox's lazily simulated servers (deferred-program.ts), so that they can be reached. */
export type WakeServers = (node: Node, sandbox: Sandbox) => void;

const ports = new WeakMap<NetworkStack, Map<number, Listener>>();

/** Returns the listener for a new connection to this port. Throws a ConnectionError if there's none. */
export function acceptAt(stack: NetworkStack, address: string, port: number): Listener {
  const listener = portsOf(stack).get(port) ?? portsOf(stack).get(ANY_PORT);
  if (!listener || listener.addresses?.includes(address) === false) throw new ConnectionError('refused');
  flushPortOpened(listener);
  return listener;
}

/** Returns the listeners in a network namespace, by port. */
function portsOf(stack: NetworkStack): Map<number, Listener> {
  let listeners = ports.get(stack);
  if (!listeners) ports.set(stack, (listeners = new Map()));
  return listeners;
}

const podAddress = ({ network }: Sandbox): string => network?.result?.ips?.[0]?.address.split('/')[0] ?? '';

/** Returns the sandbox's IP address, or the node's if there's no sandbox or it uses `hostNetwork`. */
export const addressOf = (node: Node, sandbox: Sandbox | undefined): string =>
  sandbox?.network ? podAddress(sandbox) : node.cni.nodeAddress;

/** Finds the ready sandbox with this Pod IP, on any reachable node. */
export function sandboxAt(sim: Simulation, address: string): { node: Node; sandbox: Sandbox } | undefined {
  for (const [name, other] of runtimes(sim)) {
    if (sim.outages.has(name)) continue;
    for (const sandbox of other.sandboxes.values())
      if (sandbox.state === 'SANDBOX_READY' && podAddress(sandbox) === address)
        return { node: other, sandbox };
  }
  return undefined;
}

/** Throws a ConnectionError if packets can't get from the node to its sandbox and back. */
export function checkVethPair(node: Node, sandbox: Sandbox): void {
  const gateway = sandbox.network?.result?.ips?.[0]?.gateway;
  if (!gateway) return;
  const podStack = routePacket(networkOf(node.cni).host, podAddress(sandbox), () => 'timeout');
  if (podStack === 'unreachable') throw new ConnectionError(podStack);
  if (typeof podStack === 'string' || !podStack.routeTo(gateway)) throw new ConnectionError('timeout');
}

/**
 * Creates the network API for a sandbox's processes, or for the node's own if `ownSandbox` is undefined.
 * @param now the processes' clock, which lags while a lazily started server catches up
 */
export function createPodNetwork(
  node: Node,
  ownSandbox: Sandbox | undefined,
  files: MountNamespace,
  wake: WakeServers,
  now: () => Micros = () => node.sim.now,
  usesMusl = false,
): NetworkNamespace {
  const { sim } = node;
  const events = new TrafficEvents(node, ownSandbox);
  const address = addressOf(node, ownSandbox);
  const reach = (target: string): ReturnType<typeof roundTrip> =>
    roundTrip({ node, stack: stackOf(node, ownSandbox) }, address, target);
  const timeout = (wait: Wait, span: Micros): Promise<void> =>
    wait<void>('an answer', (end) => sim.after(span, () => end(undefined)));
  const fail = async (reason: keyof typeof failureMicros, wait: Wait): Promise<never> => {
    await timeout(wait, failureMicros[reason]);
    throw new ConnectionError(reason);
  };
  const arrive = async (target: string, wait: Wait): Promise<NetworkLocation> => {
    const place = reach(target);
    return typeof place === 'string' ? fail(place === 'outside' ? 'timeout' : place, wait) : place;
  };
  const open = async (target: string, port: number, wait: Wait): Promise<Listener> => {
    const { node: other, stack } = await arrive(target, wait);
    await timeout(wait, CONNECT_MICROS);
    for (const sandbox of other.sandboxes.values())
      if (stackOf(other, sandbox) === stack) wake(other, sandbox);
    // Let any server that was just woken catch up and open its ports.
    await sim.settled();
    return acceptAt(stack, target, port);
  };
  // NetworkPolicies don't apply to traffic from a node to its own Pods.
  const allows = async (connection: Omit<Connection, 'from'>): Promise<boolean> =>
    (!ownSandbox?.network && stackOf(node).routeTo(connection.to)?.link.peer !== undefined) ||
    (await serviceNetworkOf(sim))?.allows({ from: address, ...connection }) !== false;
  const deliver = async (
    target: { readonly address: string; readonly port: number },
    route: Pick<ServiceRoute, 'endpoint' | 'drops'> | undefined,
    listener: Listener | undefined,
    wait: Wait,
  ): Promise<Listener> => {
    // The node rewrites the destination address (DNAT), so the packet has to reach the node first.
    if (route || listener) await arrive(node.cni.nodeAddress, wait);
    if (route?.drops) return fail('timeout', wait);
    const end = route ? route.endpoint : target;
    if (!end) throw new ConnectionError('refused');
    if (!(await allows({ to: end.address, port: end.port }))) return fail('timeout', wait);
    return listener ?? open(end.address, end.port, wait);
  };
  return {
    address,
    get stack() {
      return stackOf(node, ownSandbox);
    },
    get ports() {
      return events.tracePorts(portsOf(stackOf(node, ownSandbox)), now);
    },
    ...createResolver({
      sim,
      files,
      events,
      usesMusl,
      settings: ownSandbox?.config.dnsConfig ?? { searches: [], servers: [NODE_GATEWAY] },
      reaches: async (server) =>
        typeof reach(node.cni.nodeAddress) !== 'string' &&
        (await allows({ to: server, port: 53, protocol: 'UDP' })) &&
        (await serviceNetworkOf(sim))?.answersDns(server, nodeNameOf(node)) !== false,
    }),
    connect: async (destination, port, wait) => {
      const target = destination === '0.0.0.0' ? LOOPBACK : destination;
      if (ownSandbox?.network && stackOf(node, ownSandbox).owns(target)) return open(target, port, wait);
      const services = await serviceNetworkOf(sim);
      const other = target.startsWith('127.') ? node : nodesOf(sim).get(target);
      const listener = target === OUTSIDE_ADDRESS ? outside : services?.apiServerAt(target, port);
      const hostPort = other && forwardedPort(other.cni, port);
      const client = { address, node: nodeNameOf(node) };
      const service = listener || hostPort ? undefined : services?.route(target, port, client);
      const route = hostPort ? { endpoint: hostPort } : service;
      return events.traceConnection({ to: target, port }, service, () =>
        deliver({ address: target, port }, route, listener, wait),
      );
    },
    isReachable: async (target) => {
      const place = reach(target);
      const answers =
        place === 'outside' ? [OUTSIDE_ADDRESS, NODE_GATEWAY].includes(target) : typeof place !== 'string';
      return stackOf(node, ownSandbox).owns(target) || (answers && allows({ to: target }));
    },
  };
}

/** The fake server that stands in for every host on the internet. */
const outside: Listener = {
  tls: 'either',
  http: ({ headers }) => ({
    status: 200,
    headers: { 'Content-Type': 'text/html' },
    body: `<html><body><h1>${headers.host}</h1><p>One Pod has no internet, so this page stands for the real one.</p></body></html>\n`,
  }),
};

/** How long a connection attempt takes to fail, by reason. */
const failureMicros = { 'no network': millis(0), unreachable: millis(3_070), timeout: seconds(127) };
