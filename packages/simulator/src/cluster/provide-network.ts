import { podNetwork } from '../apiserver/pod-network.ts';
import { type ClusterNetwork, clusterNetwork } from '../linux/cluster-network.ts';
import type { Simulation } from '../sim/simulation.ts';

/** Lets containers and the API server reach Pods and Services. `load` loads the network code on demand. */
export function provideNetwork(sim: Simulation, load: () => Promise<ClusterNetwork>): void {
  clusterNetwork(sim).load = load;
  podNetwork(sim).load = load;
}
