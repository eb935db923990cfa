/** Finds the address of a Node's kubelet. Source: pkg/kubelet/client `GetConnectionInfo`, 1.36.4. */
import { kubeletServers } from '../../../api/client/pod-streams.ts';
import { isIpv4 } from '../../../api/dns.ts';
import type { Node } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import { StatusError } from '../../../api/status.ts';
import type { Simulation } from '../../../sim/simulation.ts';

const KUBELET_PORT = 10_250;
/** The API server's `--kubelet-preferred-address-types`, as kubeadm sets it. */
const PREFERRED_TYPES = ['InternalIP', 'ExternalIP', 'Hostname'];

export interface KubeletEndpoint {
  /** An IP address or a name. An IPv6 address is in brackets. */
  readonly host: string;
  readonly port: number;
  /** Go's message if `host` is a name that doesn't resolve. Only the cluster's own machines have names. */
  readonly lookupError: string | undefined;
}

/** Throws a 500 if the Node has no address of a preferred type. */
export function findKubeletEndpoint(sim: Simulation, { status }: DeepReadonly<Node>): KubeletEndpoint {
  const { addresses = [], daemonEndpoints } = status;
  const [preferred] = PREFERRED_TYPES.flatMap((type) => addresses.filter((each) => each.type === type));
  if (!preferred) {
    const known = addresses.map(({ type, address }) => `{${type} ${address}}`).join(' ');
    throw new StatusError(500, '', `no preferred addresses found; known addresses: [${known}]`);
  }
  const { address } = preferred;
  const isIpv6 = address.includes(':');
  const resolves = isIpv6 || isIpv4(address) || kubeletServers(sim).has(`kubelet/${address}`);
  return {
    host: isIpv6 ? `[${address}]` : address,
    port: daemonEndpoints?.kubeletEndpoint?.Port || KUBELET_PORT,
    lookupError: resolves ? undefined : `lookup ${address}: no such host`,
  };
}
