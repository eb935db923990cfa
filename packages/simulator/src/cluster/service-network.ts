/**
 * The cluster's network: CoreDNS for names, kube-proxy's rules for Services, and an agent for NetworkPolicies. Their
 * start isn't traced, as if they had always been running. This file loads with the first connection.
 */

import { ApiClient } from '../api/client/client.ts';
import { sendText } from '../api/client/http-text.ts';
import { Informer } from '../api/client/informer.ts';
import { openUrl } from '../api/client/pod-streams.ts';
import type { Namespace, Node, Pod, Service } from '../api/generated/core-v1.ts';
import type { EndpointSlice } from '../api/generated/discovery-v1.ts';
import type { NetworkPolicy } from '../api/generated/networking-v1.ts';
import type { KubeObject } from '../api/object.ts';
import { isAllowed, type PolicyTables } from '../cni/network-policies.ts';
import { forwardedPort } from '../cni/node-network.ts';
import { sandboxAt } from '../containerd/node/pod-network.ts';
import { nodesOf } from '../containerd/node/routing.ts';
import { connectInside, portForward } from '../containerd/tasks/exec.ts';
import { nodeNameOf, podKey, runtimes, systemd } from '../containerd/tasks/task.ts';
import { type DnsRecords, lookUp } from '../coredns/names.ts';
import { buildIptables } from '../kube-proxy/iptables.ts';
import { routeTo } from '../kube-proxy/routes.ts';
import type { ServiceRule } from '../kube-proxy/rules.ts';
import type { ClusterNetwork } from '../linux/cluster-network.ts';
import { componentPrograms } from '../linux/component-programs.ts';
import { ConnectionError, DNS_SERVER, portForwardUrls } from '../linux/network.ts';
import { type PerSimulation, perSimulation } from '../sim/per-simulation.ts';
import type { Process, Simulation } from '../sim/simulation.ts';
import { UNTRACED } from '../trace/trace.ts';
import type { Network } from '../wire/dial-tcp-tls.ts';
import { etcdMemberNames } from './etcd-members.ts';
import { kubeProxies, startKubeProxies } from './kube-proxies.ts';

const API_SERVER = { to: '172.18.0.2', port: 6443 };
const API_SERVERS = ['10.96.0.1:443', '172.18.0.2:6443'];

/** Matches addresses in the Service CIDR, 10.96.0.0/12. */
const SERVICE_RANGE = /^10\.(9[6-9]|10\d|11[01])\./;

/**
 * A fake CoreDNS Pod for NetworkPolicies to select, since real ones only exist with the `kubeSystem` option.
 */
const coreDns = {
  metadata: { name: 'coredns', namespace: 'kube-system', labels: { 'k8s-app': 'kube-dns' } },
  spec: { containers: [] },
  status: { phase: 'Running', podIP: DNS_SERVER },
} as unknown as Pod;

const networkState: PerSimulation<{ start?: Process; network?: ClusterNetwork }> = perSimulation(() => ({}));

/** Returns the cluster's network. The first call starts it, and any others wait for that. */
export async function serviceNetwork(sim: Simulation, network: Network): Promise<ClusterNetwork> {
  const state = networkState(sim);
  state.start ??= sim.spawn('network start', async () => {
    state.network = await startNetwork(sim, network);
  });
  await sim.join(state.start);
  return state.network as ClusterNetwork;
}

async function startNetwork(sim: Simulation, network: Network): Promise<ClusterNetwork> {
  // A node that's cut off can't start its kube-proxy until it's back.
  for (const [node, start] of startKubeProxies(sim, network))
    if (!sim.outages.has(`kube-proxy/${node}`)) await sim.join(start);
  // The cluster has no RBAC roles for CoreDNS or the NetworkPolicy agent (kindnet), so they read as an admin.
  const agent = new ApiClient(
    network.connectInstantly('kindnet', { commonName: 'kindnet', organizations: ['system:masters'] }),
    'kindnet',
  );
  const { cause } = sim;
  sim.cause = UNTRACED;
  const startInformer = async <T extends KubeObject>(path: string): Promise<ReadonlyMap<string, T>> => {
    const informer = new Informer<T>(sim, agent, path);
    await informer.start();
    return informer.store;
  };
  const records: Pick<DnsRecords, 'services' | 'endpointSlices'> = {
    services: await startInformer<Service>('/api/v1/services'),
    endpointSlices: await startInformer<EndpointSlice>('/apis/discovery.k8s.io/v1/endpointslices'),
  };
  const nodes = await startInformer<Node>('/api/v1/nodes');
  const pods = await startInformer<Pod>('/api/v1/pods');
  const policies: Omit<PolicyTables, 'pods'> = {
    policies: await startInformer<NetworkPolicy>('/apis/networking.k8s.io/v1/networkpolicies'),
    namespaces: await startInformer<Namespace>('/api/v1/namespaces'),
  };
  sim.cause = cause;
  const addresses = (): string[] =>
    [...nodes.values()].flatMap(
      ({ status }) => status.addresses?.find(({ type }) => type === 'InternalIP')?.address ?? [],
    );
  // An etcd that runs in a Pod has no machine of its own.
  const etcdMachines = (): string[] => (componentPrograms(sim).has('etcd') ? [] : etcdMemberNames(sim));
  const rulesOn = (node: string): readonly ServiceRule[] => kubeProxies(sim).get(node)?.rules ?? [];
  // Find the Pod through its sandbox, because it can connect before its IP is in its status. A real client
  // would retry until the NetworkPolicy agent learns the IP.
  const podAt = (podIP: string): Pod[] => {
    const location = sandboxAt(sim, podIP);
    const pod = location && pods.get(podKey(location.sandbox.config));
    return pod ? [{ ...pod, status: { podIP } }] : [];
  };
  const resolveHostPort = (address: string, port = 0): ReturnType<typeof forwardedPort> => {
    const node = nodesOf(sim).get(address);
    return node && forwardedPort(node.cni, port);
  };
  const connect: ClusterNetwork['connect'] = async (target) => {
    const { address, port } = resolveHostPort(target.address, target.port) ?? target;
    const node = nodesOf(sim).get(address);
    if (node && !sim.outages.has(node.name)) return connectInside(node, undefined, port, true);
    const location = sandboxAt(sim, address);
    if (!location) throw new ConnectionError('unreachable');
    const { url } = portForward(location.node, location.sandbox);
    return openUrl(portForwardUrls(sim), url)(port, true);
  };
  return {
    lookUp: (name, type, upstream) =>
      lookUp({ ...records, namespaces: policies.namespaces, upstream }, name, type),
    answersDns: (server, node) =>
      !componentPrograms(sim).size ||
      !SERVICE_RANGE.test(server) ||
      rulesOn(node).some(
        ({ clusterIP, port, protocol, endpoints }) =>
          `${clusterIP}:${port}/${protocol}` === `${server}:53/UDP` &&
          endpoints.some((endpoint) => endpoint.port === port && sandboxAt(sim, endpoint.address)),
      ),
    apiServerAt: (address, port) => {
      if (!API_SERVERS.includes(`${address}:${port}`)) return undefined;
      return {
        tls: true,
        // A Pod has no client certificate, so only its token identifies it.
        http: (request) => sendText(network.connectInstantly(`pod/${request.client}`, undefined), request),
      };
    },
    route: (address, port, from) => {
      const owner = nodesOf(sim).get(address);
      // From outside the cluster, a load balancer's address leads to the first node that's up.
      const node = owner
        ? nodeNameOf(owner)
        : (from.node ??
          [...kubeProxies(sim).keys()].find((name) => !sim.outages.has(`kube-proxy/${name}`)) ??
          '');
      const isLocal = address.startsWith('127.') || addresses().includes(address);
      const isExternal = from.node !== node;
      return routeTo(sim, rulesOn(node), { node, client: from.address, isExternal, address, port, isLocal });
    },
    iptables: (node) => buildIptables(rulesOn(node)),
    allows: (connection) => {
      const toApiServer = API_SERVERS.includes(`${connection.to}:${connection.port}`);
      if (policies.policies.size === 0) return true;
      const mapped = resolveHostPort(connection.to, connection.port);
      const arriving = mapped ? { ...connection, to: mapped.address, port: mapped.port } : connection;
      return isAllowed(
        {
          ...policies,
          pods: [coreDns, ...podAt(connection.from), ...podAt(arriving.to), ...pods.values()],
        },
        toApiServer ? { ...connection, ...API_SERVER } : arriving,
      );
    },
    nodes: addresses,
    machines: () => [...[...nodesOf(sim).values()].map(nodeNameOf), ...etcdMachines()],
    setPower: async (machine, isOn) => systemd(sim).change?.(isOn ? { start: machine } : { stop: machine }),
    addressOf: (node) => runtimes(sim).get(`containerd/${node}`)?.cni.nodeAddress,
    async ssh(host, line, client) {
      if (runtimes(sim).has(`containerd/${host}`))
        return (await sim.load(() => import('./node-access.ts'))).ssh(sim, host, line, client);
      if (!etcdMachines().includes(host)) return undefined;
      return (await sim.load(() => import('./etcd-machines.ts'))).sshToMember(sim, host, line);
    },
    connect,
    async request(target, request, wait) {
      const { http } = await connect(target);
      if (!http) throw new ConnectionError('refused');
      return http(request, wait);
    },
  };
}
