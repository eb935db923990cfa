/**
 * CNI CHECK: each plugin compares the sandbox's network with the result of ADD. containerd never calls CHECK.
 * Source: the output of containernetworking/plugins 1.9.1.
 */
import { rangeSize, withoutPrefix } from '../linux/network-stack.ts';
import { buildCniEnvironment, type Cni, type SandboxNetwork } from './cni.ts';
import { networkOf, subnetOf } from './node-network.ts';
import type { CniPlugins } from './plugin.ts';

const plugins: CniPlugins = {
  'host-local': {
    micros: 4_000,
    run(_, { CNI_CONTAINERID }, { node }) {
      if (![...node.leases.values()].includes(CNI_CONTAINERID))
        throw new Error(`host-local: Failed to find address added by container ${CNI_CONTAINERID}`);
    },
  },
  ptp: {
    micros: 8_000,
    // ptp only checks the Pod's network namespace, so it doesn't notice a missing route on the node.
    async run({ prevResult }, { CNI_CONTAINERID, CNI_IFNAME }, { node, delegate }) {
      await delegate();
      const link = networkOf(node).pods.get(CNI_CONTAINERID)?.links.get(CNI_IFNAME);
      if (!link) throw new Error(`ptp: Container Interface name in prevResult: ${CNI_IFNAME} not found`);
      const hasRoute = (wanted: string): boolean =>
        link.stack.routes.some(({ destination }) => destination === wanted);
      for (const { address, gateway } of prevResult?.ips ?? []) {
        if (!link.addresses.includes(address))
          throw new Error(`Failed to match addr ${address} on interface ${CNI_IFNAME}`);
        if (!hasRoute(subnetOf(address)))
          throw new Error(`Failed to find Gateway ${gateway} for interface ${CNI_IFNAME}`);
      }
      for (const { dst } of prevResult?.routes ?? [])
        if (!hasRoute(dst))
          throw new Error(`Expected Route ${formatGoRoute(dst)} not found in routing table`);
      return undefined;
    },
  },
  portmap: {
    micros: 6_000,
    run({ runtimeConfig }, { CNI_CONTAINERID }, { node }) {
      if (runtimeConfig && !node.portMaps.has(CNI_CONTAINERID)) throw new Error('could not check ipv4 dnat');
    },
  },
};

function formatGoRoute(range: string): string {
  const mask = (0x1_0000_0000 - rangeSize(range)).toString(16).padStart(8, '0');
  return `{Dst:{IP:${withoutPrefix(range)} Mask:${mask}} GW:<nil> MTU:0 AdvMSS:0 Priority:0 Table:<nil> Scope:<nil>}`;
}

/** Runs CHECK on each plugin. Rejects with the error of the first plugin that finds a difference. */
export async function checkNetwork(cni: Cni, sandbox: SandboxNetwork): Promise<void> {
  for (const config of cni.configs(sandbox))
    await cni.invoke(plugins, config.type, config, buildCniEnvironment('CHECK', sandbox, 'eth0'));
}
