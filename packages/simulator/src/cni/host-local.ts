/**
 * The host-local plugin hands out the addresses of a node's range in order. The gateway has the first address,
 * so the first Pod's address ends in .2. A released address isn't reused until the end of the range is reached.
 * Source: containernetworking/plugins 1.9.1, plugins/ipam/host-local.
 */

import { addressValue, formatIpv4 } from '../linux/network-stack.ts';
import type { CniPlugin } from './plugin.ts';

/** The name of the file where the plugin stores the last address that it handed out. */
const LAST_RESERVED = 'last_reserved_ip.0';

export const hostLocal: CniPlugin = {
  micros: 6_000,
  run({ cniVersion, ipam }, environment, { node: { leases } }) {
    const [base = '', bits] = (ipam?.subnet ?? ipam?.ranges?.[0]?.[0]?.subnet ?? '').split('/');
    const gateway = addressValue(base) + 1;
    const hostMask = -1 >>> Number(bits); // 255 for a /24
    // The last usable address is the one before the broadcast address.
    const last = gateway + hostMask - 2;
    let next = addressValue(leases.get(LAST_RESERVED) ?? base);
    for (let tried = gateway; tried < last; tried++) {
      next = next > gateway && next < last ? next + 1 : gateway + 1;
      const address = formatIpv4(next);
      if (leases.has(address)) continue;
      leases.set(address, environment.CNI_CONTAINERID).set(LAST_RESERVED, address);
      return {
        cniVersion,
        ips: [{ address: `${address}/${bits}`, gateway: formatIpv4(gateway) }],
        routes: ipam?.routes ?? [],
      };
    }
    throw new Error(
      `failed to allocate for range 0: no IP addresses available in range set: ${formatIpv4(gateway)}-${formatIpv4(last)}`,
    );
  },
};
