/** Commands that list listening sockets. Source: busybox 1.37 (netstat), iproute2 6.15 (ss). */
import { ANY_PORT } from '../../linux/network.ts';
import type { LinuxProcess } from '../../linux/process.ts';
import { formatColumns, joinLines, type Program } from '../program.ts';
import { parseFlags, readOptions } from '../simulated-flags.ts';

interface Socket {
  /** The local address and port, such as `0.0.0.0:80`. */
  readonly local: string;
  /** The listening process, or undefined if it's outside the caller's PID namespace. */
  readonly owner: { readonly command: string; readonly pid: number } | undefined;
}

function socketsSeenBy({ network, group }: LinuxProcess): Socket[] {
  return [...network.ports.entries()]
    .filter(([port]) => port !== ANY_PORT)
    .flatMap(([port, { addresses = ['0.0.0.0'], hostPid }]) => {
      const [pid = 0, listener] = [...group.processes].find(([, each]) => each.hostPid === hostPid) ?? [];
      const owner = listener && { command: listener.command, pid };
      return addresses.map((address) => ({ local: `${address}:${port}`, owner }));
    });
}

export const netstat: Program = (process, args) => {
  const { flags } = parseFlags('netstat', args);
  const withOwners = flags.has('p');
  if (!flags.has('l') && !flags.has('a'))
    process.notSimulated('open connections in netstat', 'It lists what listens.');
  const rows = (flags.has('u') && !flags.has('t') ? [] : socketsSeenBy(process)).map(({ local, owner }) => {
    const last = withOwners ? `      ${owner ? `${owner.pid}/${owner.command}` : '-'}` : '';
    return `tcp        0      0 ${local.padEnd(23)} 0.0.0.0:*               LISTEN${last}`;
  });
  const titles = `Proto Recv-Q Send-Q Local Address           Foreign Address         State${withOwners ? '       PID/Program name' : ''}`;
  return process.finish(joinLines(['Active Internet connections (only servers)', titles, ...rows]));
};

export const ss: Program = (process, args) => {
  const { flags, operands } = readOptions('ss', args);
  const has = (...names: readonly string[]): boolean => names.some((name) => flags.has(name));
  const listens = has('l', 'a') || operands.includes('listening');
  if (!listens) process.notSimulated('open connections in ss', 'Use ss -tlnp to see what listens.');
  const [tcp, udp] = [has('t'), has('u')];
  // Take the port from a filter such as `sport = :6443`.
  const port = /:\d+/.exec(operands.join(' '))?.[0] ?? '';
  const rows = socketsSeenBy(process)
    .filter(({ local }) => listens && (tcp || !udp) && local.endsWith(port))
    .map(({ local, owner }) => {
      const users = owner && has('p') ? `users:(("${owner.command}",pid=${owner.pid}))` : '';
      return ['tcp', 'LISTEN', '0', '4096', local, '0.0.0.0:*', users];
    });
  const titles = ['Netid', 'State', 'Recv-Q', 'Send-Q', 'Local Address:Port', 'Peer Address:Port', 'Process'];
  const table = has('H') ? rows : [titles, ...rows];
  // ss omits the Netid column if only one protocol was requested.
  return process.finish(formatColumns(tcp === udp ? table : table.map((row) => row.slice(1))));
};
