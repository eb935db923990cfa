/** How the processes of a Pod reach others: by address, through the nodes' routes. */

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
import { follow, type NetworkStack } from '../../linux/network-stack.ts';
import type { Wait } from '../../linux/streams.ts';
import type { Simulation } from '../../sim/simulation.ts';
import { type Micros, millis, seconds } from '../../sim/time.ts';
import { type Node, nodeNameOf, runtimes, type Sandbox } from '../tasks/task.ts';
import { OUTSIDE_ADDRESS, resolver } from './resolver.ts';
import { nodesOf, type Place, roundTrip, stackOf } from './routing.ts';
import { noteReached, TrafficEvents } from './traffic-events.ts';

export const CONNECT_MICROS: Micros = millis(1);

/** Starts the deferred servers in a sandbox, so that they can be reached. */
export type Wake = (node: Node, sandbox: Sandbox) => void;

const ports = new WeakMap<NetworkStack, Map<number, Listener>>();

/** Returns the program that accepts a new connection to this port. Throws a ConnectionError. */
export function acceptAt(stack: NetworkStack, address: string, port: number): Listener {
  const listener = portsOf(stack).get(port) ?? portsOf(stack).get(ANY_PORT);
  if (!listener || listener.addresses?.includes(address) === false) throw new ConnectionError('refused');
  noteReached(listener);
  return listener;
}

/** What listens in a network namespace, by port. */
function portsOf(stack: NetworkStack): Map<number, Listener> {
  let found = ports.get(stack);
  if (!found) ports.set(stack, (found = new Map()));
  return found;
}

const podAddress = ({ network }: Sandbox): string => network?.result?.ips?.[0]?.address.split('/')[0] ?? '';

/** Without a sandbox, or with `hostNetwork`, it's the node's address. */
export const addressOf = (node: Node, sandbox: Sandbox | undefined): string =>
  sandbox?.network ? podAddress(sandbox) : node.cni.nodeAddress;

/** A Pod's sandbox by its address, on whichever node. */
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
export function checkCable(node: Node, sandbox: Sandbox): void {
  const gateway = sandbox.network?.result?.ips?.[0]?.gateway;
  if (!gateway) return;
  const there = follow(networkOf(node.cni).host, podAddress(sandbox), () => 'timeout');
  if (there === 'unreachable') throw new ConnectionError(there);
  if (typeof there === 'string' || !there.routeTo(gateway)) throw new ConnectionError('timeout');
}

/**
 * The network of a sandbox's processes or, without a sandbox, of the node's own.
 * @param now the time as those processes see it
 */
export function podNetwork(
  node: Node,
  own: Sandbox | undefined,
  files: MountNamespace,
  wake: Wake,
  now: () => Micros = () => node.sim.now,
): NetworkNamespace {
  const { sim } = node;
  const events = new TrafficEvents(node, own);
  const address = addressOf(node, own);
  const reach = (target: string): ReturnType<typeof roundTrip> =>
    roundTrip({ node, stack: stackOf(node, own) }, address, target);
  const timeout = (wait: Wait, span: Micros): Promise<void> =>
    wait<void>('an answer', (end) => sim.after(span, () => end(undefined)));
  const fail = async (reason: keyof typeof failureMicros, wait: Wait): Promise<never> => {
    await timeout(wait, failureMicros[reason]);
    throw new ConnectionError(reason);
  };
  const arrive = async (target: string, wait: Wait): Promise<Place> => {
    const place = reach(target);
    return typeof place === 'string' ? fail(place === 'outside' ? 'timeout' : place, wait) : place;
  };
  const open = async (target: string, port: number, wait: Wait): Promise<Listener> => {
    const { node: other, stack } = await arrive(target, wait);
    await timeout(wait, CONNECT_MICROS);
    for (const sandbox of other.sandboxes.values())
      if (stackOf(other, sandbox) === stack) wake(other, sandbox);
    // A program that starts now has listened for as long as its container has run.
    await sim.settled();
    return acceptAt(stack, target, port);
  };
  // No policy applies to a Pod's own node.
  const allows = async (connection: Omit<Connection, 'from'>): Promise<boolean> =>
    (!own?.network && stackOf(node).routeTo(connection.to)?.link.peer !== undefined) ||
    (await serviceNetworkOf(sim))?.allows({ from: address, ...connection }) !== false;
  const deliver = async (
    target: { readonly address: string; readonly port: number },
    route: Pick<ServiceRoute, 'endpoint' | 'drops'> | undefined,
    listener: Listener | undefined,
    wait: Wait,
  ): Promise<Listener> => {
    // It's the node that changes the address, so the packet has to get there first.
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
      return stackOf(node, own);
    },
    get ports() {
      return events.ports(portsOf(stackOf(node, own)), now);
    },
    ...resolver({
      sim,
      files,
      events,
      settings: own?.config.dnsConfig ?? { searches: [], servers: [NODE_GATEWAY] },
      reaches: async (server) =>
        typeof reach(node.cni.nodeAddress) !== 'string' &&
        (await allows({ to: server, port: 53, protocol: 'UDP' })) &&
        (await serviceNetworkOf(sim))?.answersDns(server, nodeNameOf(node)) !== false,
    }),
    connect: async (written, port, wait) => {
      const target = written === '0.0.0.0' ? LOOPBACK : written;
      if (own?.network && stackOf(node, own).owns(target)) return open(target, port, wait);
      const services = await serviceNetworkOf(sim);
      const other = target.startsWith('127.') ? node : nodesOf(sim).get(target);
      const listener = target === OUTSIDE_ADDRESS ? outside : services?.apiServerAt(target, port);
      const hostPort = other && forwardedPort(other.cni, port);
      const client = { address, node: nodeNameOf(node) };
      const service = listener || hostPort ? undefined : services?.route(target, port, client);
      const route = hostPort ? { endpoint: hostPort } : service;
      return events.connection({ to: target, port }, service, () =>
        deliver({ address: target, port }, route, listener, wait),
      );
    },
    isReachable: async (target) => {
      const place = reach(target);
      const answers =
        place === 'outside' ? [OUTSIDE_ADDRESS, NODE_GATEWAY].includes(target) : typeof place !== 'string';
      return stackOf(node, own).owns(target) || (answers && allows({ to: target }));
    },
  };
}

/** The server that all outside names lead to. */
const outside: Listener = {
  tls: 'either',
  http: ({ headers }) => ({
    status: 200,
    headers: { 'Content-Type': 'text/html' },
    body: `<html><body><h1>${headers.host}</h1><p>One Pod has no internet, so this page stands for the real one.</p></body></html>\n`,
  }),
};

/** How long the kernel tries before it gives up. */
const failureMicros = { 'no network': millis(0), unreachable: millis(3_070), timeout: seconds(127) };
