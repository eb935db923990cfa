/**
 * The network of the workstation, where the reader runs kubectl. It reaches local ports, and the ports that
 * nodes expose.
 */
import { backgroundErrors, localPorts } from '../kubectl/terminal/local-ports.ts';
import { type ClusterNetwork, clusterNetwork } from '../linux/cluster-network.ts';
import { ConnectionError, type HttpRequest, type Listener, type NetworkNamespace } from '../linux/network.ts';
import type { Simulation } from '../sim/simulation.ts';
import { seconds } from '../sim/time.ts';

/** The workstation's IP address, which is also the gateway of the nodes' network. */
const ADDRESS = '172.18.0.1';
const TIMEOUT_MICROS = seconds(127);

export function clusterNetworkOf(sim: Simulation): Promise<ClusterNetwork> {
  const { load } = clusterNetwork(sim);
  if (!load) throw new ConnectionError('unreachable');
  return load();
}

/**
 * A listener that resets every request. `kubectl port-forward` does that if it accepts a connection that the
 * Pod then refuses.
 */
const hangsUp: Listener = {
  tls: 'either',
  http: () => {
    throw new ConnectionError('reset');
  },
};

/**
 * Creates the workstation's network namespace. `onError` gets the errors of port-forwards that run in the
 * background.
 */
export function workstationNetwork(sim: Simulation, onError?: (text: string) => void): NetworkNamespace {
  const ports = localPorts(sim);
  const isLocal = (address: string): boolean => address === ADDRESS || address.startsWith('127.');
  return {
    address: ADDRESS,
    ports: new Map(),
    resolve: async (name) => {
      if (name === 'localhost') return { name, addresses: ['127.0.0.1'] };
      if (/^\d+(\.\d+){3}$/.test(name)) return { name, addresses: [name] };
      const address = (await clusterNetwork(sim).load?.())?.addressOf(name);
      return address === undefined ? undefined : { name, addresses: [address] };
    },
    connect: async (address, port, wait) => {
      const accept = isLocal(address) ? ports.get(port) : undefined;
      let isReset = false;
      const localListener = await accept?.(() => {
        isReset = true;
      });
      for (const text of backgroundErrors(sim).splice(0)) onError?.(text);
      if (isReset) return hangsUp;
      const http = localListener?.http;
      // At the other end of a port-forward, a connection comes from the Pod itself.
      const fromHere = (request: HttpRequest): HttpRequest => ({ ...request, client: '127.0.0.1' });
      if (localListener)
        return { ...localListener, ...(http && { http: (request, wait) => http(fromHere(request), wait) }) };
      const network = await clusterNetworkOf(sim);
      if (isLocal(address)) throw new ConnectionError('refused');
      // Pod and Service IPs (10.x.x.x) aren't reachable from outside the cluster.
      const isInside = address.startsWith('10.');
      const apiServer = isInside ? undefined : network.apiServerAt(address, port);
      if (apiServer) return apiServer;
      const route = isInside ? undefined : network.route(address, port, { address: ADDRESS });
      // A Pod with `hostNetwork` or a `hostPort` answers at its node's address.
      const isDirect = !route && network.nodes().includes(address);
      const endpoint = isDirect ? { address, port } : route?.endpoint;
      if (route && !endpoint && !route.drops) throw new ConnectionError('refused');
      // The node usually replaces the client's address with its own, so that the answer comes back through it.
      const client = isDirect || route?.keepsSource ? ADDRESS : address;
      if (!endpoint || !network.allows({ from: client, to: endpoint.address, port: endpoint.port })) {
        await wait<void>('an answer', (end) => sim.after(TIMEOUT_MICROS, () => end(undefined)));
        throw new ConnectionError('timeout');
      }
      if (isDirect) return network.connect(endpoint);
      return { http: (request, wait) => network.request(endpoint, { ...request, client }, wait) };
    },
    isReachable: async (address) =>
      isLocal(address) || (await clusterNetworkOf(sim)).nodes().includes(address),
  };
}
