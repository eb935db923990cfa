/** The network of the whole cluster, whose code loads when it's first used. */
import { type PerSimulation, perSimulation } from '../sim/per-simulation.ts';
import type { Simulation } from '../sim/simulation.ts';
import type { HttpRequest, HttpResponse, Listener, ServiceNetwork } from './network.ts';
import type { SshClient } from './ssh-client.ts';
import type { Wait } from './streams.ts';

/** Lets the API server and the textbook's terminal reach nodes, Pods and Services. */
export interface ClusterNetwork extends ServiceNetwork {
  /** The nodes' addresses. */
  nodes(): readonly string[];
  /** A node's address. Undefined if there's no such node. */
  addressOf(node: string): string | undefined;
  /** The names of the machines that `ssh` reaches. */
  machines(): readonly string[];
  /** Turns a machine from `machines()` off or on, as `cluster.stop` and `cluster.start` do. */
  setPower(machine: string, isOn: boolean): Promise<void>;
  /** Runs a command line on a node. Resolves to undefined if there's no such node. */
  ssh(
    node: string,
    line: string,
    client: SshClient,
  ): Promise<{ stdout: string; stderr: string; exitCode: number } | undefined>;
  /** Finds the server on a Pod's port. Rejects with a ConnectionError if there's none. */
  connect(target: { readonly address: string; readonly port: number }): Promise<Listener>;
  /** Sends a request to a server in a Pod. Rejects with a ConnectionError if the connection fails. */
  request(
    target: { readonly address: string; readonly port: number },
    request: HttpRequest,
    wait?: Wait,
  ): Promise<HttpResponse>;
}

/** Holds the function that loads the code for DNS, Services and NetworkPolicies. The Cluster sets `load`. */
export const clusterNetwork: PerSimulation<{ load?: () => Promise<ClusterNetwork> }> = perSimulation(
  () => ({}),
);

/** Returns the cluster's network. The first call loads its code. */
export async function serviceNetworkOf(sim: Simulation): Promise<ServiceNetwork | undefined> {
  const network = clusterNetwork(sim);
  const loaded = await network.load?.();
  // Cache the result, not the promise: the simulation can't track a process that awaits another's promise.
  if (loaded) network.load = async () => loaded;
  return loaded;
}
