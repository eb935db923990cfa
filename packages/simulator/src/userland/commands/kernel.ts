/** Programs that ask the kernel for something that takes privileges. Source: busybox 1.37, util-linux 2.41. */
import { checkSystemCall } from '../../linux/credentials.ts';
import { deviceFor } from '../../linux/devices.ts';
import { Errno } from '../../linux/errno.ts';
import { type Directory, directory, nodeAt } from '../../linux/files.ts';
import { checkDeviceAccess, type Mount } from '../../linux/mounts.ts';
import { leavesOf } from '../../linux/overlay.ts';
import { UsageError } from '../options.ts';
import {
  cannot,
  forEachOperand,
  formatColumns,
  isBusybox,
  joinLines,
  type Program,
  reportErrno,
} from '../program.ts';
import { noteUnsimulatedUse, parseFlags, readOptions } from '../simulated-flags.ts';
import { userName } from '../user-names.ts';

export const hostname: Program = async (process, args) => {
  const { group, user } = process;
  const { flags, operands } = parseFlags('hostname', args);
  const [name] = operands;
  if (flags.has('f')) {
    const hosts = group.files.exists('/etc/hosts') ? group.files.read('/etc/hosts', user) : '';
    const lines = hosts.split('\n').map((line) => line.split(/\s+/));
    return process.finish(
      `${lines.find((names) => names.includes(group.hostname))?.[1] ?? group.hostname}\n`,
    );
  }
  const wantsAddress = flags.has('i');
  if (name === undefined) return process.finish(`${wantsAddress ? group.network.address : group.hostname}\n`);
  return reportErrno(
    process,
    () => {
      checkSystemCall(user, 'sethostname', 'SYS_ADMIN');
      user.onChange?.();
      group.uts.hostname = name;
    },
    ({ message }) =>
      isBusybox(process) ? `sethostname: ${message}` : 'you must be root to change the host name',
  );
};

const mountLine = ({ source, path, type, readOnly }: Mount): string =>
  `${source} on ${path} type ${type} (${readOnly ? 'ro' : 'rw'},relatime)`;

export const mount: Program = async (process, args) => {
  const { flags, operands, all } = readOptions('mount', args);
  const { files } = process;
  const [source, target = source] = operands;
  if (source === undefined || target === undefined)
    return process.finish(
      joinLines(
        files.mounts.filter(({ type }) => flags.get('t')?.split(',').includes(type) ?? true).map(mountLine),
      ),
    );
  const options = all('o').flatMap((list) => list.split(','));
  for (const option of options)
    if (!/^(ro|rw|remount)$/.test(option)) noteUnsimulatedUse(process, `the option ${option} of mount`);
  const readOnly = options.includes('ro') || flags.has('r');
  return reportErrno(
    process,
    () => {
      checkSystemCall(process.user, 'mount', 'SYS_ADMIN');
      process.user.onChange?.();
      const { path } = files.find(process.path(target));
      const disk = nodeAt(files.root, process.path(source));
      if (options.includes('remount')) files.remount(path, readOnly);
      else if (flags.get('t') === 'tmpfs') files.mount(path, directory([], 0o1777), readOnly, 'tmpfs');
      else if (disk?.kind === 'device' && disk.content)
        files.mount(path, checkDeviceAccess(disk, process.user).content as Directory, readOnly);
      else if (!disk && source.startsWith('/dev/')) throw new Errno('ENOENT');
      else throw new UsageError('on this page, use a disk, -t tmpfs or -o remount');
    },
    ({ code, message }) => {
      if (code !== 'EPERM') return `mounting ${source} on ${target} failed: ${message}`;
      return isBusybox(process) ? 'permission denied (are you root?)' : `${target}: permission denied.`;
    },
  );
};

export const umount: Program = (process, args) =>
  forEachOperand(
    process,
    readOptions('umount', args).operands,
    (_, path) => {
      checkSystemCall(process.user, 'umount2', 'SYS_ADMIN');
      process.user.onChange?.();
      process.files.unmount(path);
    },
    (operand, { message }) => `can't unmount ${operand}: ${message}`,
  );

/**
 * Creates a device file. Unless the container is privileged, its cgroup still blocks opening most devices.
 */
export const mknod: Program = (process, args) => {
  const [name = '', type, major, minor] = readOptions('mknod', args).operands;
  if (type !== 'b' && type !== 'c') throw new UsageError('on this page, use NAME b|c MAJOR MINOR');
  const { sim, files, nodeName } = process.group;
  return forEachOperand(process, [name], (_, path) => {
    checkSystemCall(process.user, 'mknodat', 'MKNOD');
    if (files.exists(path)) throw new Errno('EEXIST');
    const numbers = { major: Number(major), minor: Number(minor) };
    const device = deviceFor(sim, nodeName, { type, ...numbers, fileMode: 0o644, uid: 0, gid: 0 });
    files.add(path, process.user, device);
  });
};

export const chroot: Program = async (process, [root = '/', ...command]) => {
  let { files } = process.group;
  const status = await reportErrno(
    process,
    () => {
      checkSystemCall(process.user, 'chroot', 'SYS_CHROOT');
      files = files.chroot(process.path(root));
    },
    ({ message }) => `${cannot(process)} change root directory to '${root}': ${message}`,
  );
  if (status !== 0) return status;
  const group = process.group.with({ files });
  return process.fork({ argv: orShell(command), cwd: '/' }, group).run();
};

const orShell = (command: readonly string[]): readonly string[] => (command.length > 0 ? command : ['sh']);

const CLONE_NEWUSER = 0x1000_0000;
const CLONE_NEWUTS = 0x0400_0000;
const cloneFlags: readonly (readonly [short: string, flag: number])[] = [
  ['U', CLONE_NEWUSER],
  ['r', CLONE_NEWUSER],
  ['u', CLONE_NEWUTS],
  ['m', 0x2_0000],
  ['i', 0x0800_0000],
  ['p', 0x2000_0000],
  ['n', 0x4000_0000],
];
const NOBODY = 65_534;

/**
 * Runs a command in new namespaces. A user namespace needs no capability, so only a seccomp filter can block
 * it.
 */
export const unshare: Program = async (process, args) => {
  const { flags, operands } = readOptions('unshare', args);
  const cloneMask = cloneFlags.reduce((sum, [short, flag]) => (flags.has(short) ? sum | flag : sum), 0);
  const { group, user } = process;
  const status = await reportErrno(
    process,
    () =>
      checkSystemCall(user, 'unshare', cloneMask & CLONE_NEWUSER || !cloneMask ? undefined : 'SYS_ADMIN', [
        cloneMask,
      ]),
    ({ message }) =>
      `${isBusybox(process) ? `unshare(0x${cloneMask.toString(16)})` : 'unshare failed'}: ${message}`,
  );
  if (status !== 0) return status;
  if (![0, CLONE_NEWUSER, CLONE_NEWUTS].includes(cloneMask))
    throw new UsageError(
      'the kernel would allow this, but on this page, you can only use either --user or --uts',
    );
  const appearsAs = flags.has('r') ? 0 : NOBODY;
  const childUser = cloneMask === CLONE_NEWUSER ? { ...user, appearsAs, capabilities: [] } : user;
  const childGroup = cloneMask === CLONE_NEWUTS ? group.with({ uts: { ...group.uts } }) : group;
  return process.fork({ argv: orShell(operands), user: childUser }, childGroup).run();
};

export const sysctl: Program = (process, args) => {
  const { flags, operands } = readOptions('sysctl', args);
  const { files } = process;
  const all = (): string[] =>
    leavesOf(files.find('/proc/sys').node as Directory).map(([path]) => path.slice(1).replaceAll('/', '.'));
  return forEachOperand(
    process,
    flags.has('a') ? all() : operands,
    async (operand) => {
      const [name = '', value] = operand.split('=');
      const { path } = files.find(`/proc/sys/${name.replaceAll('.', '/')}`);
      if (value !== undefined) files.write(path, process.user, value);
      if (value !== undefined && flags.has('q')) return;
      await process.print(`${flags.has('n') ? '' : `${name} = `}${files.read(path, process.user)}`);
    },
    (operand, { code, message }) => {
      const [name] = operand.split('=');
      return code === 'ENOENT'
        ? `error: '${name}' is an unknown key`
        : `error setting key '${name}': ${message}`;
    },
  );
};

export const dmesg: Program = async (process) => {
  const status = await reportErrno(
    process,
    () => checkSystemCall(process.user, 'syslog', 'SYSLOG'),
    ({ message }) => `${isBusybox(process) ? 'klogctl' : 'read kernel buffer failed'}: ${message}`,
  );
  if (status === 0) await process.print(joinLines(process.group.kernelLog));
  return status;
};

export const lsns: Program = async (process, args) => {
  const { flags } = readOptions('lsns', args);
  const { group } = process;
  const all = [...group.processes].sort(([a], [b]) => a - b).map(([, each]) => each);
  const rows = all.flatMap((first) =>
    Object.entries(first.group.namespaces).flatMap(([type, id]) => {
      const members = all.filter((other) => other.group.namespaces[type] === id);
      const isWanted =
        type === (flags.get('t') ?? type) &&
        (!flags.has('p') || members.some((member) => member.seenBy(group).pid === Number(flags.get('p'))));
      const { pid, uid } = first.seenBy(group);
      return members[0] === first && isWanted
        ? [[id, type, members.length, pid, userName(process, uid), first.argv.join(' ')].map(String)]
        : [];
    }),
  );
  return process.finish(formatColumns([['NS', 'TYPE', 'NPROCS', 'PID', 'USER', 'COMMAND'], ...rows.sort()]));
};
