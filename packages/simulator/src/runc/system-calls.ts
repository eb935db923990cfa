/**
 * Derives the main system calls of `runc create` and `runc start` from config.json. Repeated calls, such as
 * bind mounts, are folded into one line with an ellipsis. File descriptor numbers are left out.
 * Source: recordings/story/runc.json. That recording used cgroup v1, so the calls here are adapted to cgroup v2.
 */

import { everyCapability } from '../linux/credentials.ts';
import { cgroupSettings } from './cgroup-settings.ts';
import type { OciNamespace, OciSpec } from './oci-spec.ts';

/** A system call. `process` is the name that `ps` shows. `result` is left out if the call returned 0. */
export interface SystemCall {
  readonly process:
    | 'runc create'
    | 'runc init'
    | 'runc:[0:PARENT]'
    | 'runc:[1:CHILD]'
    | 'runc:[2:INIT]'
    | 'runc start';
  readonly call: string;
  readonly result?: string;
}

/** A container that runc is creating or running. */
export interface RuncContainer {
  /** The resolved path of the container's command. If unset, the command in config.json is used as is. */
  readonly executable?: string | undefined;
  readonly id: string;
  readonly bundle: string;
  readonly spec: OciSpec;
  /** The process ids of the three stages of `runc init`. The last stage becomes the container's process. */
  readonly pids: readonly [stage0: number, stage1: number, stage2: number];
}

const stateDirectory = (id: string): string => `/run/containerd/runc/k8s.io/${id}`;
const fifo = (id: string): string => `${stateDirectory(id)}/exec.fifo`;
const quoted = (words: readonly string[]): string =>
  `[${words.map((word) => JSON.stringify(word)).join(', ')}]`;

/** The clone(2) flag for a namespace type: `mount` is CLONE_NEWNS, and `network` is CLONE_NEWNET. */
const cloneFlag = (type: string): string =>
  `CLONE_NEW${type.replace('mount', 'ns').replace('work', '').toUpperCase()}`;
/** The order in which strace prints the flags of an unshare call. */
const unshareOrder: readonly OciNamespace['type'][] = ['mount', 'cgroup', 'uts', 'ipc', 'pid', 'network'];

/** Joins the first two flags, and adds an ellipsis if there are more. */
const abbreviated = (flags: readonly string[]): string =>
  flags.slice(0, 2).join('|') + (flags[2] ? '|…' : '');

function calls(
  process: SystemCall['process'],
  ...texts: (string | false | undefined | [call: string, result: string])[]
): SystemCall[] {
  return texts.flatMap((text) => {
    if (!text) return [];
    return typeof text === 'string' ? { process, call: text } : { process, call: text[0], result: text[1] };
  });
}

/** Lists the system calls that `runc create` makes. The container's PID 1 then waits for `runc start`. */
export function createCalls({ id, bundle, spec, pids }: RuncContainer): SystemCall[] {
  const { process, linux } = spec;
  const cgroup = `/sys/fs/cgroup${linux.cgroupsPath}`;
  const joined = linux.namespaces.filter((namespace) => namespace.path);
  const unshared = unshareOrder.filter((type) =>
    linux.namespaces.some((namespace) => namespace.type === type && !namespace.path),
  );
  const binds = spec.mounts.filter((mount) => mount.type === 'bind');
  const { uid, gid, additionalGids } = process.user;
  const settings = cgroupSettings(linux.resources);
  const dropped = everyCapability.filter((name) => !process.capabilities.bounding?.includes(name));
  // Installing a seccomp (system call) filter needs the CAP_SYS_ADMIN privilege or the no_new_privs flag.
  // Without the flag, runc must install the filter before giving up that privilege.
  const seccomp = linux.seccomp && 'seccomp(SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_SPEC_ALLOW)';
  return [
    ...calls(
      'runc create',
      `execve("/usr/sbin/runc", ["runc", …, "create", "--bundle", "${bundle}", …, "${id}"])`,
      `mknodat(AT_FDCWD, "${fifo(id)}", S_IFIFO|0622)`,
      ['clone(CLONE_VM|CLONE_PIDFD|CLONE_VFORK|SIGCHLD)', String(pids[0])],
    ),
    ...calls('runc init', 'execve("/proc/self/fd/6", ["/usr/sbin/runc", "init"])'),
    ...calls(
      'runc create',
      `mkdirat(AT_FDCWD, "${cgroup}", 0755)`,
      `write("${cgroup}/cgroup.procs", "${pids[0]}")`,
    ),
    ...calls('runc init', `write("/proc/self/oom_score_adj", "${process.oomScoreAdj}")`),
    ...calls('runc:[0:PARENT]', ['clone(CLONE_PARENT|SIGCHLD)', String(pids[1])]),
    ...calls(
      'runc:[1:CHILD]',
      ...joined.map(({ type, path }) => `setns("${path}", ${cloneFlag(type)})`),
      `unshare(${unshared.map(cloneFlag).join('|')})`,
      ['clone(CLONE_PARENT|SIGCHLD)', String(pids[2])],
    ),
    ...calls(
      'runc:[2:INIT]',
      ['setsid()', '1'],
      `keyctl(KEYCTL_JOIN_SESSION_KEYRING, "_ses.${id}")`,
      'mount("", "/", MS_REC|MS_SLAVE)',
      ...spec.mounts
        .filter((mount) => /proc|fs/.test(mount.type))
        .map(({ type, destination }) => `mount("${type}", "${destination}", "${type}")`),
      binds[0] &&
        `mount("${binds[0].source}", "${binds[0].destination}", MS_BIND|MS_REC)${binds.length > 1 ? ` … ${binds.length} bind mounts` : ''}`,
      'mknodat("/dev/null", S_IFCHR|0666, makedev(0x1, 0x3)) … 6 device nodes',
    ),
    ...calls(
      'runc create',
      ...settings.map(([file, value]) => `write("${cgroup}/${file}", "${value}")`),
      'bpf(BPF_PROG_ATTACH, BPF_CGROUP_DEVICE)',
    ),
    ...calls(
      'runc:[2:INIT]',
      'pivot_root(".", ".")',
      'umount2(".", MNT_DETACH)',
      spec.root.readonly && 'mount("", "/", MS_RDONLY|MS_REMOUNT|MS_BIND)',
      spec.hostname !== undefined && `sethostname("${spec.hostname}")`,
      linux.readonlyPaths && 'mount("/proc/bus", "/proc/bus", MS_BIND|MS_REC) … read-only paths',
      linux.maskedPaths && 'mount("tmpfs", "/proc/acpi", "tmpfs", MS_RDONLY) … masked paths',
      process.noNewPrivileges ? 'prctl(PR_SET_NO_NEW_PRIVS, 1)' : seccomp,
      dropped[0] && `prctl(PR_CAPBSET_DROP, ${abbreviated(dropped)})`,
      'prctl(PR_SET_KEEPCAPS, 1)',
      `setgroups([${additionalGids.join(', ')}])`,
      `setgid(${gid})`,
      `setuid(${uid})`,
      `capset({effective=${abbreviated(process.capabilities.effective ?? []) || 0}})`,
      'prctl(PR_CAP_AMBIENT, PR_CAP_AMBIENT_CLEAR_ALL)',
      process.noNewPrivileges && seccomp,
      [`openat("${fifo(id)}", O_WRONLY|O_CLOEXEC)`, 'blocks'],
    ),
    ...calls('runc create', `write("${bundle}/init.pid", "${pids[2]}")`),
  ];
}

/** The system calls that `runc start` makes. Opening the pipe `exec.fifo` wakes the waiting `runc init`. */
export const startCalls = ({ id }: RuncContainer): SystemCall[] =>
  calls(
    'runc start',
    `execve("/usr/sbin/runc", ["runc", …, "start", "${id}"])`,
    `openat(AT_FDCWD, "${fifo(id)}", O_RDONLY|O_CLOEXEC)`,
  );

/** The init process makes these calls after `runc start`, to replace itself with the container's command. */
export const programCalls = ({ id, spec, executable }: RuncContainer): SystemCall[] =>
  calls(
    'runc:[2:INIT]',
    `write("${fifo(id)}", "0")`,
    `execve("${executable ?? spec.process.args[0]}", ${quoted(spec.process.args)})`,
  );

export const startedCalls = ({ id }: RuncContainer): SystemCall[] =>
  calls('runc start', `unlinkat(AT_FDCWD, "${fifo(id)}", 0)`);
