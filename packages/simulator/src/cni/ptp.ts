/**
 * The ptp plugin connects the Pod to the node with a veth pair, which works like a network cable.
 * A second plugin, for IP address management (IPAM), picks the Pod's address.
 * Source: containernetworking/plugins 1.9.1, plugins/main/ptp.
 */
import { hexadecimal } from '../api/encoding/sha256.ts';
import type { CniPlugin } from './plugin.ts';

export const ptp: CniPlugin = {
  micros: 20_000,
  async run({ cniVersion }, environment, { node, random, delegate }) {
    const { ips = [], routes = [] } = (await delegate()) ?? {};
    // A random MAC address. Two bits of the first byte mark it as unicast and not assigned by a vendor.
    const mac = (): string =>
      hexadecimal(
        Array.from({ length: 6 }, (_, at) => (at ? random.below(256) : (random.below(256) & 0xfc) | 2)),
      ).replace(/..\B/g, '$&:');
    const result = {
      cniVersion,
      interfaces: [
        { mac: mac(), name: `veth${random.hex(8)}` },
        { mac: mac(), name: environment.CNI_IFNAME, sandbox: environment.CNI_NETNS },
      ],
      ips: ips.map((ip) => ({ ...ip, interface: 1 })),
      routes,
    };
    node.newPairs.set(environment.CNI_CONTAINERID, result);
    return result;
  },
};
