/**
 * Builds the config.json that runc gets for a container, or for a sandbox's pause process.
 * `security-context.ts` and `sandbox-spec.ts` then apply the Pod's security settings.
 * Source: containerd 2.1, internal/cri/server/{podsandbox/sandbox_run_linux,container_create_linux}.go;
 * a recording of a real node (recordings/story/nginx.json).
 */

import type { DeepReadonly } from '../../api/object.ts';
import type { ContainerConfig } from '../../api/types/cri-v1.ts';
import type { OciMount, OciSpec } from '../../runc/oci-spec.ts';
import type { ImageSettings } from '../images/registry.ts';
import type { SandboxConfig } from '../tasks/task.ts';
import { limitsOf } from './resources.ts';

export const PAUSE_IMAGE = 'registry.k8s.io/pause:3.10';

/** This rule denies a container access to all devices. runc still allows a few, such as /dev/null. */
export const devices: NonNullable<OciSpec['linux']['resources']['devices']> = [
  { allow: false, access: 'rwm' },
];

const capabilities = [
  'CHOWN',
  'DAC_OVERRIDE',
  'FSETID',
  'FOWNER',
  'MKNOD',
  'NET_RAW',
  'SETGID',
  'SETUID',
  'SETFCAP',
  'SETPCAP',
  'NET_BIND_SERVICE',
  'SYS_CHROOT',
  'KILL',
  'AUDIT_WRITE',
].map((name) => `CAP_${name}`);
const capabilitySets = { bounding: capabilities, effective: capabilities, permitted: capabilities };

/** The RuntimeDefault seccomp profile. A system call fails unless it's listed in `seccomp-profiles.ts`. */
export const runtimeDefault = {
  defaultAction: 'SCMP_ACT_ERRNO',
  architectures: ['SCMP_ARCH_X86_64', 'SCMP_ARCH_X86', 'SCMP_ARCH_X32'],
};

const hardened = ['nosuid', 'noexec', 'nodev'];
const kernelMounts: readonly OciMount[] = [
  { destination: '/proc', type: 'proc', source: 'proc', options: hardened },
  {
    destination: '/dev',
    type: 'tmpfs',
    source: 'tmpfs',
    options: ['nosuid', 'strictatime', 'mode=755', 'size=65536k'],
  },
  {
    destination: '/dev/pts',
    type: 'devpts',
    source: 'devpts',
    options: ['nosuid', 'noexec', 'newinstance', 'ptmxmode=0666', 'mode=0620', 'gid=5'],
  },
  { destination: '/dev/mqueue', type: 'mqueue', source: 'mqueue', options: hardened },
  { destination: '/sys', type: 'sysfs', source: 'sysfs', options: [...hardened, 'ro'] },
];

const bind = (destination: string, source: string, options: readonly string[]): OciMount => ({
  destination,
  type: 'bind',
  source,
  options,
});
const sandboxBindOptions = ['rbind', 'ro', 'nosuid', 'nodev', 'noexec'];
const containerBindOptions = ['rbind', 'rprivate', 'rw'];

export const volatileDirectory = (sandboxId: string): string =>
  `/run/containerd/io.containerd.grpc.v1.cri/sandboxes/${sandboxId}`;
export const stableDirectory = (sandboxId: string): string =>
  `/var/lib/containerd/io.containerd.grpc.v1.cri/sandboxes/${sandboxId}`;

/** A container's bundle, which is the directory where runc finds config.json and the root filesystem. */
export const bundleOf = (id: string): string => `/run/containerd/io.containerd.runtime.v2.task/k8s.io/${id}`;

const criAnnotations = (id: string, { metadata }: SandboxConfig): Record<string, string> => ({
  'io.kubernetes.cri.sandbox-id': id,
  'io.kubernetes.cri.sandbox-name': metadata.name,
  'io.kubernetes.cri.sandbox-namespace': metadata.namespace,
  'io.kubernetes.cri.sandbox-uid': metadata.uid,
});

/**
 * Builds the config.json for `pause`, the idle process that keeps a Pod's Linux namespaces alive.
 * `pause` joins the Pod's network namespace, and gets new namespaces for PIDs, IPC, the hostname and mounts.
 */
export function sandboxSpec(id: string, config: SandboxConfig, pause: ImageSettings, netns = ''): OciSpec {
  const [uid = 0, gid = 0] = (pause.user ?? '').split(':').map(Number);
  const { resources } = config.linux;
  return {
    ociVersion: '1.2.1',
    process: {
      user: { uid, gid, additionalGids: [gid] },
      args: [...(pause.entrypoint ?? [])],
      env: [...(pause.env ?? [])],
      cwd: '/',
      capabilities: capabilitySets,
      noNewPrivileges: true,
      oomScoreAdj: -998,
    },
    root: { path: 'rootfs', readonly: true },
    hostname: config.hostname,
    mounts: [
      ...kernelMounts,
      bind('/dev/shm', `${volatileDirectory(id)}/shm`, sandboxBindOptions),
      bind('/etc/resolv.conf', `${stableDirectory(id)}/resolv.conf`, sandboxBindOptions),
    ],
    annotations: {
      'io.kubernetes.cri.container-type': 'sandbox',
      'io.kubernetes.cri.podsandbox.image-name': PAUSE_IMAGE,
      'io.kubernetes.cri.sandbox-cpu-period': resources.cpuPeriod ?? '0',
      'io.kubernetes.cri.sandbox-cpu-quota': resources.cpuQuota ?? '0',
      'io.kubernetes.cri.sandbox-cpu-shares': resources.cpuShares ?? '0',
      'io.kubernetes.cri.sandbox-log-directory': config.logDirectory,
      'io.kubernetes.cri.sandbox-memory': resources.memoryLimitInBytes ?? '0',
      ...criAnnotations(id, config),
    },
    linux: {
      sysctl: { 'net.ipv4.ip_unprivileged_port_start': '0', 'net.ipv4.ping_group_range': '0 2147483647' },
      resources: { devices, cpu: { shares: 2 } },
      cgroupsPath: `${config.linux.cgroupParent}/${id}`,
      namespaces: [
        { type: 'pid' },
        { type: 'ipc' },
        { type: 'uts' },
        { type: 'mount' },
        { type: 'network', path: netns },
      ],
      seccomp: runtimeDefault,
      maskedPaths: [
        '/proc/acpi',
        '/proc/asound',
        '/proc/kcore',
        '/proc/keys',
        '/proc/latency_stats',
        '/proc/timer_list',
        '/proc/timer_stats',
        '/proc/sched_debug',
        '/sys/firmware',
        '/sys/devices/virtual/powercap',
        '/proc/scsi',
      ],
      readonlyPaths: ['/proc/bus', '/proc/fs', '/proc/irq', '/proc/sys', '/proc/sysrq-trigger'],
    },
  };
}

/**
 * Builds a container's config.json. The container shares the sandbox's Linux namespaces for the network,
 * the hostname (UTS) and shared memory (IPC). The namespaces for process ids, mounts and cgroups are new.
 */
export function containerSpec(
  id: string,
  config: DeepReadonly<ContainerConfig>,
  sandbox: { readonly id: string; readonly pid: number; readonly config: SandboxConfig },
  image: ImageSettings,
): OciSpec {
  const { securityContext, resources } = config.linux;
  return {
    ociVersion: '1.2.1',
    process: {
      user: { uid: 0, gid: 0, additionalGids: [0] },
      args: programOf(config, image),
      env: [
        ...(image.env ?? []).slice(0, 1),
        `HOSTNAME=${sandbox.config.hostname}`,
        ...(image.env ?? []).slice(1),
        ...config.envs.map(({ key, value }) => `${key}=${value}`),
      ],
      cwd: config.workingDir ?? image.workingDir ?? '/',
      capabilities: capabilitySets,
      oomScoreAdj: Number(resources.oomScoreAdj ?? 0),
    },
    root: { path: 'rootfs' },
    mounts: [
      ...kernelMounts,
      {
        destination: '/sys/fs/cgroup',
        type: 'cgroup',
        source: 'cgroup',
        options: [...hardened, 'relatime', 'ro'],
      },
      // The `sort` below puts parent directories first, so `/data` is mounted before `/data/logs`.
      ...[
        ...config.mounts.map(mountOf),
        bind('/etc/hostname', `${stableDirectory(sandbox.id)}/hostname`, containerBindOptions),
        bind('/etc/resolv.conf', `${stableDirectory(sandbox.id)}/resolv.conf`, containerBindOptions),
        bind('/dev/shm', `${volatileDirectory(sandbox.id)}/shm`, containerBindOptions),
      ].sort((a, b) => a.destination.split(/\/./).length - b.destination.split(/\/./).length),
    ],
    annotations: {
      'io.kubernetes.cri.container-name': config.metadata.name,
      'io.kubernetes.cri.container-type': 'container',
      'io.kubernetes.cri.image-name': config.image.userSpecifiedImage ?? config.image.image,
      ...criAnnotations(sandbox.id, sandbox.config),
    },
    linux: {
      resources: { devices, ...limitsOf(resources) },
      cgroupsPath: `${sandbox.config.linux.cgroupParent}/${id}`,
      namespaces: [
        { type: 'pid' },
        { type: 'ipc', path: `/proc/${sandbox.pid}/ns/ipc` },
        { type: 'uts', path: `/proc/${sandbox.pid}/ns/uts` },
        { type: 'mount' },
        { type: 'network', path: `/proc/${sandbox.pid}/ns/net` },
        { type: 'cgroup' },
      ],
      maskedPaths: securityContext.maskedPaths,
      readonlyPaths: securityContext.readonlyPaths,
    },
  };
}

/** A container's `command` replaces ENTRYPOINT and CMD. `args` replaces only CMD. */
export function programOf(config: DeepReadonly<ContainerConfig>, image: ImageSettings): string[] {
  if (config.command?.length) return [...config.command, ...(config.args ?? [])];
  return [...(image.entrypoint ?? []), ...(config.args?.length ? config.args : (image.cmd ?? []))];
}

const mountOf = ({ containerPath, hostPath, readonly }: DeepReadonly<ContainerConfig>['mounts'][number]) =>
  bind(containerPath, hostPath, readonly ? ['rbind', 'rprivate', 'ro'] : containerBindOptions);
