/** Opens sockets, with the kernel's permission checks. Source: ip(7), icmp(7), raw(7). */

import { checkSystemCall, isCapable } from './credentials.ts';
import { Errno } from './errno.ts';
import { type Listener, LOOPBACK } from './network.ts';
import { OpenRequests } from './open-requests.ts';
import type { LinuxProcess } from './process.ts';

const AF_INET = 2;

/**
 * Throws an Errno if the process can't listen on the port. Returns the `addresses` for its Listener.
 * @param hosts what the program was told to listen on, such as `localhost` or `0.0.0.0`, with commas between several
 */
export function bind({ user, network }: LinuxProcess, port: number, hosts = ''): Listener['addresses'] {
  checkSystemCall(user, 'socket', undefined, [AF_INET]);
  checkSystemCall(user, 'bind');
  const lowest = Number(network.stack?.sysctls.get('net.ipv4.ip_unprivileged_port_start') ?? 0);
  if (port > 0 && port < lowest && !isCapable(user, 'NET_BIND_SERVICE')) throw new Errno('EACCES');
  if (network.ports.has(port)) throw new Errno('EADDRINUSE');
  const addresses = parseListenAddresses(hosts, network.address);
  if (addresses?.some((each) => !each.startsWith('127.') && each !== network.address))
    throw new Errno('EADDRNOTAVAIL');
  checkSystemCall(user, 'listen');
  return addresses;
}

/**
 * Parses a list of hosts to listen on into IPv4 addresses, or undefined for a wildcard. Pods have no IPv6, so
 * `::1` becomes 127.0.0.1. Any hostname but `localhost` resolves to `podAddress`.
 */
export function parseListenAddresses(hosts: string, podAddress: string): Listener['addresses'] {
  const all = hosts.replace(/[[\]]/g, '').split(/[,\s]+/);
  if (all.some((host) => ['', '*', '0', '0.0.0.0', '::'].includes(host))) return undefined;
  return all.map((host) =>
    /^(localhost|-?::1)$/.test(host) ? LOOPBACK : /^[\d.]+$/.test(host) ? host : podAddress,
  );
}

/** Splits `127.0.0.1:80`, `:80` or `80`. */
export function hostAndPort(text: string): readonly [host: string, port: number] {
  const colon = text.lastIndexOf(':');
  return [text.slice(0, Math.max(colon, 0)), Number(text.slice(colon + 1))];
}

/** Listens on ports until a signal ends the process. The `stopSignals` make it exit with status 0, `stopSeconds` later. */
export async function serve(
  process: LinuxProcess,
  ports: readonly number[],
  listener: Listener,
  stopSignals: readonly number[] = [],
  stopSeconds = 0,
): Promise<number> {
  const requests = new OpenRequests(process);
  const wrapped = { ...listener, ...(listener.http && { http: requests.wrapHandler(listener.http) }) };
  for (const port of ports) process.network.ports.set(port, { ...wrapped, hostPid: process.hostPid });
  try {
    const status = await process.waitForSignal(stopSignals);
    if (stopSeconds > 0) await process.sleep(`${stopSeconds}s`);
    return status;
  } finally {
    requests.reset();
    for (const port of ports) process.network.ports.delete(port);
  }
}

/** Throws an Errno if the process can't open connections. */
export function openClientSocket({ user }: LinuxProcess): void {
  checkSystemCall(user, 'socket', undefined, [AF_INET]);
  checkSystemCall(user, 'connect');
}

/**
 * Throws an Errno if the process can't ping. A raw socket needs CAP_NET_RAW. For an ICMP socket, it's enough
 * to be in a group within `ping_group_range`.
 */
export function openPingSocket({ user, network }: LinuxProcess, raw: boolean): void {
  const range = network.stack?.sysctls.get('net.ipv4.ping_group_range') ?? '1 0';
  const [low = 1, high = 0] = range.split(/\s+/).map(Number);
  const isInRange = [user.gid, ...user.groups].some((gid) => gid >= low && gid <= high);
  checkSystemCall(user, 'socket', raw || !isInRange ? 'NET_RAW' : undefined, [AF_INET]);
}
