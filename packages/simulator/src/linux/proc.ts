/**
 * Generates /proc as one container's processes (a ProcessGroup) see it. Source: proc(5), proc_pid_status(5).
 */

import { everyCapability, isCapable } from './credentials.ts';
import { device } from './devices.ts';
import {
  type Directory,
  directory,
  type FileNode,
  file,
  link,
  liveDirectory,
  liveFile,
  nodeAt,
  place,
} from './files.ts';
import type { Mount, ProcessLink } from './mounts.ts';
import { ANY_PORT } from './network.ts';
import type { LinuxProcess, ProcessGroup } from './process.ts';

const staticFiles: Readonly<Record<string, string>> = {
  cpuinfo: [0, 1, 2, 3].map((cpu) => `processor\t: ${cpu}\nmodel name\t: Virtual CPU\n\n`).join(''),
  interrupts: '           CPU0\n  0:         27   IO-APIC   2-edge      timer\n',
  meminfo: 'MemTotal:       16384000 kB\nMemFree:        12582912 kB\n',
  version: 'Linux version 6.18.44\n',
};

/**
 * Builds /proc as the processes in `viewer` see it.
 * @param masked Paths that runc has hidden under an empty file.
 */
export function procOf(viewer: ProcessGroup, masked: readonly string[] = []): Directory {
  return liveDirectory(() => {
    const processes = [...viewer.processes];
    // Point /proc/self at the viewer's newest process, which is nearly always the one that's reading.
    const [self = 1] = processes.findLast(([, { group }]) => group === viewer) ?? [];
    return [
      ...processes.map(
        ([pid, process]) =>
          [
            String(pid),
            liveDirectory(() => filesOf(process, viewer, pid === self || mayInspect(viewer, process))),
          ] as const,
      ),
      ...Object.entries(staticFiles).map(([name, text]) => [name, liveFile(() => text)] as const),
      ...masked
        .filter((path) => path.startsWith('/proc/'))
        .map((path) => [path.slice('/proc/'.length), file('', 0o666)] as const),
      ['net', liveDirectory(() => [['tcp', liveFile(() => formatTcpFile(viewer))]])],
      ['self', link(String(self))],
      ['mounts', link('self/mounts')],
      ['sys', liveDirectory(() => sysctlFiles(viewer).entries)],
    ];
  });
}

/** Lists the listening sockets, with their addresses in little-endian hex. Open connections are left out. */
function formatTcpFile({ network }: ProcessGroup): string {
  const hex = (value: number, digits = 2): string => value.toString(16).toUpperCase().padStart(digits, '0');
  const sockets = [...network.ports.entries()].flatMap(([port, { addresses = ['0.0.0.0'] }]) =>
    port === ANY_PORT
      ? []
      : addresses.map((ip) => `${ip.split('.').reduce((all, byte) => hex(+byte) + all, '')}:${hex(port, 4)}`),
  );
  const rest = '00000000:0000 0A 00000000:00000000 00:00000000 00000000     0        0 0';
  const titles =
    '  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode';
  return `${titles}\n${sockets.map((local, at) => `${String(at).padStart(4)}: ${local} ${rest}\n`).join('')}`;
}

function sysctlFiles({ network }: ProcessGroup): Directory {
  const root = directory();
  const sysctls = network.stack?.sysctls ?? new Map<string, string>();
  for (const name of sysctls.keys()) {
    const read = (): string => `${sysctls.get(name)}\n`;
    const store = (text: string): unknown => sysctls.set(name, text.trim());
    place(root, name.replaceAll('.', '/'), liveFile(read, store));
  }
  return root;
}

/**
 * Whether a group may read a process's private files, such as `environ`. That needs SYS_PTRACE, or else the
 * same uid and gid and all of the process's capabilities. Source: ptrace(2).
 */
function mayInspect({ main }: ProcessGroup, { user }: LinuxProcess): boolean {
  if (!main || isCapable(main.user, 'SYS_PTRACE')) return true;
  const { uid, gid, hostId, capabilities } = main.user;
  const isSameUser = uid === user.uid && gid === user.gid && hostId === user.hostId;
  return isSameUser && user.capabilities.every((name) => capabilities.includes(name));
}

const deniedLink = (): FileNode => ({ ...link(''), leadsTo: 'EACCES' });

const withDeniedLinks = ({ entries }: Directory): Directory =>
  directory([...entries.keys()].map((name) => [name, deniedLink()]));

function linkInto({ files }: LinuxProcess, path: string, viewer: ProcessGroup): ProcessLink {
  if (files === viewer.files) return link(path);
  // Don't resolve a path in /proc, because that would recurse forever.
  const node = /^\/proc\b/.test(path) ? undefined : nodeAt(files.root, path);
  return { ...link(path), files, leadsTo: node ?? 'ENOENT' };
}

function filesOf(
  process: LinuxProcess,
  viewer: ProcessGroup,
  isAllowed: boolean,
): (readonly [string, FileNode])[] {
  const { argv, environment, group, user, input, output, errors } = process;
  const range = user.hostId === undefined ? [0, 0, 4_294_967_295] : [0, user.hostId, 65_536];
  const idMap = `${range.map((id) => String(id).padStart(10)).join(' ')}\n`;
  const descriptors = [
    device({ input: () => input }),
    device({ output: () => output }),
    device({ output: () => errors }),
  ];
  const texts: Readonly<Record<string, string>> = {
    cgroup: `0::${cgroupPath(group, viewer)}\n`,
    cmdline: `${argv.join('\0')}\0`,
    comm: `${process.command}\n`,
    gid_map: idMap,
    mounts: group.files.mounts.map(mountLine).join(''),
    oom_score_adj: `${group.oomScoreAdj}\n`,
    status: formatStatusFile(process, viewer),
    uid_map: idMap,
  };
  const environ = (): string => [...environment].map((pair) => `${pair.join('=')}\0`).join('');
  const fd = directory(descriptors.map((each, number) => [String(number), each]));
  const ns = namespaceLinks(group);
  return [
    ...Object.entries(texts).map(([name, text]) => [name, liveFile(() => text)] as const),
    ['cwd', isAllowed ? linkInto(process, process.cwd, viewer) : deniedLink()],
    ['environ', isAllowed ? liveFile(environ) : { ...liveFile(() => ''), isDenied: true }],
    ['fd', isAllowed ? fd : { ...withDeniedLinks(fd), mode: 0o500, uid: process.seenBy(viewer).uid }],
    ['ns', isAllowed ? ns : withDeniedLinks(ns)],
    ['root', isAllowed ? linkInto(process, '/', viewer) : deniedLink()],
  ];
}

const mountLine = ({ source, path, type, readOnly }: Mount): string =>
  `${source} ${path} ${type} ${readOnly ? 'ro' : 'rw'},relatime 0 0\n`;

/** The inode number of the node's time namespace, which all containers share. */
const TIME_NAMESPACE = 4_026_531_834;

function namespaceLinks({ namespaces }: ProcessGroup): Directory {
  return directory(
    Object.entries({ ...namespaces, time: TIME_NAMESPACE }).flatMap(([type, id]) =>
      [type, ...(type === 'pid' || type === 'time' ? [`${type}_for_children`] : [])].map(
        (name) => [name, link(`${type}:[${id}]`)] as const,
      ),
    ),
  );
}

/** The path in /proc/PID/cgroup. In a cgroup namespace, it's relative to the viewer's own cgroup. */
function cgroupPath({ cgroup }: ProcessGroup, viewer: ProcessGroup): string {
  if (viewer.namespaces.cgroup === nodeNamespaces.cgroup) return cgroup.path;
  const [from = [], to = []] = [viewer.cgroup, cgroup].map(({ path }) => path.split('/'));
  const common = from.findIndex((name, index) => name !== to[index]);
  return common < 0 ? '/' : `/${[...from.slice(common).fill('..'), ...to.slice(common)].join('/')}`;
}

/** The inode numbers of the namespaces that a machine starts with. */
export const nodeNamespaces: Readonly<Record<string, number>> = {
  cgroup: 4_026_531_835,
  ipc: 4_026_531_839,
  mnt: 4_026_531_832,
  net: 4_026_531_833,
  pid: 4_026_531_836,
  user: 4_026_531_837,
  uts: 4_026_531_838,
};

function formatStatusFile(process: LinuxProcess, viewer: ProcessGroup): string {
  const { user } = process;
  const mask = (names: readonly string[] = []): string =>
    everyCapability
      .reduce((sum, name, bit) => (names.includes(name) ? sum + (1n << BigInt(bit)) : sum), 0n)
      .toString(16)
      .padStart(16, '0');
  const { pid, uid, gid } = process.seenBy(viewer);
  const rows: Readonly<Record<string, string | number>> = {
    Name: process.command,
    State: 'S (sleeping)',
    Pid: pid,
    PPid: process.parentPid(viewer),
    Uid: Array(4).fill(uid).join('\t'),
    Gid: Array(4).fill(gid).join('\t'),
    Groups: [...user.groups].sort((a, b) => a - b).join(' '),
    NSpid: [...new Set([pid, process.pid])].join('\t'),
    CapInh: mask(),
    CapPrm: mask(user.capabilities),
    CapEff: mask(user.capabilities),
    CapBnd: mask(user.bounding ?? everyCapability),
    CapAmb: mask(),
    NoNewPrivs: user.noNewPrivileges ? 1 : 0,
    Seccomp: user.seccomp ? 2 : 0,
  };
  return Object.entries(rows)
    .map(([name, value]) => `${name}:\t${value}\n`)
    .join('');
}
