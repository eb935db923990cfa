/** Finds this machine's addresses on the local network. Addresses of virtual interfaces come last. */
import { networkInterfaces } from 'node:os';

/**
 * Matches the interfaces of containers, virtual machines and tunnels, which others in the room can't reach.
 */
const VIRTUAL_INTERFACE =
  /^(?:docker|br-|cni|veth|virbr|vmnet|vboxnet|vEthernet|VirtualBox|VMware|utun|tun|tap|wg|tailscale)/i;

export function lanAddresses(interfaces = networkInterfaces()): string[] {
  const names = Object.keys(interfaces);
  return [
    ...names.filter((name) => !VIRTUAL_INTERFACE.test(name)),
    ...names.filter((name) => VIRTUAL_INTERFACE.test(name)),
  ]
    .flatMap((name) => interfaces[name] ?? [])
    .filter(
      ({ family, internal, address }) => family === 'IPv4' && !internal && !address.startsWith('169.254.'),
    )
    .map(({ address }) => address);
}

/** The addresses at which a server can be reached. IPv6 addresses are in brackets, as in a URL. */
export interface ServerAddresses {
  /** The one address that the server listens on besides localhost, or undefined if it listens on all. */
  readonly only: string | undefined;
  /** The addresses for other computers on the network. */
  readonly others: readonly string[];
}

/** Returns where a server can be reached, given the address that its socket is bound to. */
export function serverAddressesOf(address: string): ServerAddresses {
  if (address === '::' || address === '0.0.0.0') return { only: undefined, others: lanAddresses() };
  const only = address.includes(':') ? `[${address}]` : address;
  const isLoopback = address === '::1' || address.startsWith('127.');
  return { only, others: isLoopback ? [] : [only] };
}
