/** The addresses by which others in the network reach this machine; those of virtual networks last. */
import { networkInterfaces } from 'node:os';

/** Networks of containers, virtual machines and tunnels, which nobody in the room is in. */
const virtual =
  /^(?:docker|br-|cni|veth|virbr|vmnet|vboxnet|vEthernet|VirtualBox|VMware|utun|tun|tap|wg|tailscale)/i;

export function lanAddresses(interfaces = networkInterfaces()): string[] {
  const names = Object.keys(interfaces);
  return [...names.filter((name) => !virtual.test(name)), ...names.filter((name) => virtual.test(name))]
    .flatMap((name) => interfaces[name] ?? [])
    .filter(
      ({ family, internal, address }) => family === 'IPv4' && !internal && !address.startsWith('169.254.'),
    )
    .map(({ address }) => address);
}

/** Who can reach a server. IPv6 addresses are in brackets, as in a URL. */
export interface Reach {
  /** Undefined if the server listens on every address. */
  readonly only: string | undefined;
  /** For a browser on this computer. */
  readonly own: string;
  /** For others in the network. */
  readonly others: readonly string[];
}

/** `address` is the one that the server's socket has. */
export function reachOf(address: string): Reach {
  if (address === '::' || address === '0.0.0.0')
    return { only: undefined, own: 'localhost', others: lanAddresses() };
  const only = address.includes(':') ? `[${address}]` : address;
  const isLocalhost = address === '127.0.0.1' || address === '::1';
  const isLoopback = isLocalhost || address.startsWith('127.');
  return { only, own: isLocalhost ? 'localhost' : only, others: isLoopback ? [] : [only] };
}
