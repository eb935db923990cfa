/**
 * Extends the network for a shell on a node with the other nodes' hostnames, and the ports of the kubelet and
 * containerd.
 */
import { ConnectionError, type Listener, LOOPBACK, type NetworkNamespace } from '../../linux/network.ts';
import { type Node, runtimes } from '../tasks/task.ts';
import { kernelOf } from './kernel.ts';

interface Socket {
  readonly program: string;
  readonly port: number;
  /** Whether only the node itself can connect. */
  readonly isLocal?: true;
  readonly tls?: true;
  /** Returns the HTTP response that a client without credentials gets. */
  readonly answer: (path: string) => readonly [status: number, body: string];
}

const notFound = (): readonly [number, string] => [404, '404 page not found\n'];
const health: Socket['answer'] = (path) => (path === '/healthz' ? [200, 'ok'] : notFound());

const sockets: readonly Socket[] = [
  { program: 'containerd', port: 41875, isLocal: true, answer: notFound },
  { program: 'kubelet', port: 10248, isLocal: true, answer: health },
  { program: 'kubelet', port: 10250, tls: true, answer: () => [401, 'Unauthorized'] },
];

export function shellNetwork(node: Node, network: NetworkNamespace): NetworkNamespace {
  const { ports } = network;
  return {
    ...network,
    ports: {
      has: (port) => listenersOn(node).has(port) || ports.has(port),
      entries: () => new Map([...listenersOn(node), ...ports.entries()]),
      set: (port, listener) => ports.set(port, listener),
      delete: (port) => ports.delete(port),
    },
    async resolve(name, wait) {
      const other = runtimes(node.sim).get(`containerd/${name}`);
      return other ? { name, addresses: [other.cni.nodeAddress] } : network.resolve(name, wait);
    },
    async connect(address, port, wait) {
      const isOwn = address === LOOPBACK || address === network.address;
      const listener = isOwn ? listenersOn(node).get(port) : undefined;
      if (listener?.addresses?.includes(address) === false) throw new ConnectionError('refused');
      return listener ?? network.connect(address, port, wait);
    },
  };
}

function listenersOn(node: Node): Map<number, Listener> {
  const listeners = new Map<number, Listener>();
  for (const { program, port, isLocal, tls, answer } of sockets) {
    const owner = kernelOf(node).daemons.get(program);
    if (!owner?.isAlive) continue;
    const http: Listener['http'] = ({ path }) => {
      const [status, body] = answer(path);
      return { status, body, headers: {} };
    };
    listeners.set(port, {
      hostPid: owner.hostPid,
      http,
      addresses: isLocal && [LOOPBACK],
      // By default, a kubelet signs its own serving certificate.
      ...(tls && { tls, isSelfSigned: true }),
    });
  }
  return listeners;
}
