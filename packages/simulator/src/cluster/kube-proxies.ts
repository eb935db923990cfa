/**
 * Starts a kube-proxy on each node. This happens when the first Service is written, so that the iptables
 * rules lag behind the Service as on a real cluster, or when a container first needs those rules.
 */
import { ApiClient } from '../api/client/client.ts';
import { nodeNameOf, runtimes } from '../containerd/tasks/task.ts';
import { KubeProxy } from '../kube-proxy/kube-proxy.ts';
import { type PerSimulation, perSimulation } from '../sim/per-simulation.ts';
import type { Process, Simulation } from '../sim/simulation.ts';
import type { Network } from '../wire/dial-tcp-tls.ts';

/** The running kube-proxies, by node name. */
export const kubeProxies: PerSimulation<Map<string, KubeProxy>> = perSimulation(() => new Map());

const startupProcesses: PerSimulation<Map<string, Process>> = perSimulation(() => new Map());

/**
 * Starts the kube-proxies that aren't running yet. Returns the process that starts each one, by node name.
 * @param changedService the Service that was just written, such as `default/web`
 */
export function startKubeProxies(
  sim: Simulation,
  network: Network,
  changedService?: string,
): Map<string, Process> {
  for (const node of runtimes(sim).values()) {
    const nodeName = nodeNameOf(node);
    if (kubeProxies(sim).has(nodeName)) continue;
    const name = `kube-proxy/${nodeName}`;
    const transport = network.connectInstantly(name, { commonName: 'system:kube-proxy', organizations: [] });
    const proxy = new KubeProxy({ sim, trace: node.trace, client: new ApiClient(transport, name), nodeName });
    kubeProxies(sim).set(nodeName, proxy);
    const start = sim.spawn(name, () => proxy.start(changedService));
    startupProcesses(sim).set(nodeName, start);
  }
  return startupProcesses(sim);
}
