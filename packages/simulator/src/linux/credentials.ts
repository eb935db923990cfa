/** A process's user and capabilities, and the kernel's permission checks. Source: credentials(7), capabilities(7), seccomp(2). */
import { Errno } from './errno.ts';

export interface User {
  readonly uid: number;
  readonly gid: number;
  readonly groups: readonly number[];
  /** The effective capabilities, with the prefix `CAP_`. */
  readonly capabilities: readonly string[];
  /** The bounding set: the capabilities that the process could ever get. */
  readonly bounding?: readonly string[];
  readonly noNewPrivileges?: boolean;
  readonly seccomp?: SeccompProfile;
  /** Whether the process may open every device on the machine, as in a privileged container. */
  readonly hasAllDevices?: boolean;
  /** The user id that the container's root user has on the node. Set if a Linux user namespace remaps ids. */
  readonly hostId?: number;
  /** The user id that commands such as `whoami` see after `unshare --user`. */
  readonly appearsAs?: number;
  /** Called when one of the user's processes changes the machine, such as by writing a file. */
  readonly onChange?: () => void;
}

/** A rule of a seccomp profile. If it has `args`, it only applies to calls with matching arguments. */
export interface SeccompRule {
  readonly names: readonly string[];
  readonly action: string;
  readonly errnoRet?: number;
  readonly args?: readonly {
    readonly index: number;
    readonly value: number;
    readonly valueTwo?: number;
    readonly op: string;
  }[];
}

/** A seccomp profile, which lists the system calls that a process may make. */
export interface SeccompProfile {
  readonly defaultAction: string;
  readonly defaultErrnoRet?: number;
  readonly architectures?: readonly string[];
  readonly syscalls?: readonly SeccompRule[];
}

/** All Linux capabilities. A capability's index in this list is its position in the kernel's bit mask. */
export const everyCapability: readonly string[] =
  `CHOWN DAC_OVERRIDE DAC_READ_SEARCH FOWNER FSETID KILL SETGID SETUID SETPCAP LINUX_IMMUTABLE NET_BIND_SERVICE
  NET_BROADCAST NET_ADMIN NET_RAW IPC_LOCK IPC_OWNER SYS_MODULE SYS_RAWIO SYS_CHROOT SYS_PTRACE SYS_PACCT SYS_ADMIN
  SYS_BOOT SYS_NICE SYS_RESOURCE SYS_TIME SYS_TTY_CONFIG MKNOD LEASE AUDIT_WRITE AUDIT_CONTROL SETFCAP MAC_OVERRIDE
  MAC_ADMIN SYSLOG WAKE_ALARM BLOCK_SUSPEND AUDIT_READ PERFMON BPF CHECKPOINT_RESTORE`
    .split(/\s+/)
    .map((name) => `CAP_${name}`);

export const superuser: User = {
  uid: 0,
  gid: 0,
  groups: [],
  capabilities: everyCapability,
  hasAllDevices: true,
};

/** Linux capabilities (privileges) over the whole machine. A process in a user namespace can't use them. */
const machineWide = ['SYS_TIME', 'SYS_MODULE', 'MKNOD', 'SYSLOG'];

/** Thrown when the seccomp filter kills the process with SIGSYS. */
export class BadSystemCall extends Error {
  override readonly name = 'BadSystemCall';
}

export const isCapable = ({ capabilities, hostId }: User, capability: string): boolean =>
  capabilities.includes(`CAP_${capability}`) && (hostId === undefined || !machineWide.includes(capability));

/**
 * Throws unless the user may make a system call. The seccomp filter is checked first, and then the
 * capability that the call needs, if any.
 */
export function checkSystemCall(
  user: User,
  call: string,
  capability?: string,
  args: readonly number[] = [],
): void {
  if (user.seccomp) applySeccompFilter(user.seccomp, call, args);
  if (capability && !isCapable(user, capability)) throw new Errno('EPERM');
}

function applySeccompFilter(profile: SeccompProfile, call: string, args: readonly number[]): void {
  const { action, errnoRet = 1 } = profile.syscalls?.find((rule) => applies(rule, call, args)) ?? {
    action: profile.defaultAction,
    errnoRet: profile.defaultErrnoRet,
  };
  if (/KILL|TRAP/.test(action)) throw new BadSystemCall();
  if (action === 'SCMP_ACT_ERRNO') throw Errno.fromNumber(errnoRet);
}

const applies = (
  { names, args: conditions = [] }: SeccompRule,
  call: string,
  args: readonly number[],
): boolean =>
  names.includes(call) &&
  conditions.every(({ index, value, valueTwo = 0, op }) => {
    const actual = args[index] ?? 0;
    if (op === 'SCMP_CMP_MASKED_EQ') return (actual & value) === valueTwo;
    return (actual === value ? /EQ|LE|GE/ : actual < value ? /NE|LT|LE/ : /NE|GT|GE/).test(op);
  });
