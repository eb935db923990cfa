/**
 * The Container Runtime Interface (CRI) v1, through which the kubelet manages containers. Methods and fields are named
 * as in the gRPC services (k8s.io/cri-api/pkg/apis/runtime/v1, in its JSON form). The parts that the engine doesn't use
 * are left out. Every method rejects with a CriError if the runtime returns an error.
 */
import type { DeepReadonly } from '../object.ts';

export interface PodSandboxMetadata {
  name: string;
  uid: string;
  namespace: string;
  attempt?: number;
}

export interface PortMapping {
  protocol: string;
  containerPort: number;
  hostPort: number;
  hostIp?: string;
}

export interface LinuxContainerResources {
  cpuPeriod?: string;
  cpuQuota?: string;
  cpuShares?: string;
  memoryLimitInBytes?: string;
  oomScoreAdj?: string;
  /** The values to write to cgroup v2 files, by file name. */
  unified?: Record<string, string>;
}

/**
 * Which Linux namespaces a container uses. By default, it shares the Pod's. `NODE` means the node's
 * namespace, and `CONTAINER` means a namespace of its own.
 */
export interface NamespaceOptions {
  network?: 'NODE';
  pid?: 'CONTAINER' | 'NODE' | 'TARGET';
  /** If `pid` is `TARGET`, the ID of the container whose PID namespace this container joins. */
  targetId?: string;
  ipc?: 'NODE';
  /** Maps the user and group IDs in the Pod's user namespace to IDs on the node. */
  usernsOptions?: Record<'uids' | 'gids', { hostId: number; length: number }[]>;
}

export type SELinuxOption = Partial<Record<'user' | 'role' | 'type' | 'level', string>>;

export interface PodSandboxConfig {
  metadata: PodSandboxMetadata;
  hostname: string;
  logDirectory: string;
  dnsConfig: { servers: string[]; searches: string[]; options: string[] };
  portMappings?: PortMapping[];
  labels: Record<string, string>;
  annotations: Record<string, string>;
  linux: {
    cgroupParent: string;
    securityContext: {
      namespaceOptions: NamespaceOptions;
      seccomp: { profileType?: string };
      runAsUser?: { value: string };
      runAsGroup?: { value: string };
      supplementalGroups?: string[];
      privileged?: boolean;
      selinuxOptions?: SELinuxOption;
    };
    sysctls?: Record<string, string>;
    resources: LinuxContainerResources;
  };
}

export interface ImageSpec {
  image: string;
  userSpecifiedImage?: string;
  annotations?: Record<string, string>;
}

/** Credentials for a registry. */
export interface AuthConfig {
  username: string;
  password: string;
}

export interface Mount {
  containerPath: string;
  hostPath: string;
  readonly?: boolean;
  recursiveReadOnly?: boolean;
  /** The image whose files are mounted, instead of `hostPath`. */
  image?: ImageSpec;
  imageSubPath?: string;
  propagation?: 'PROPAGATION_HOST_TO_CONTAINER' | 'PROPAGATION_BIDIRECTIONAL';
}

export interface ContainerConfig {
  metadata: { name: string; attempt?: number };
  image: ImageSpec;
  command?: string[];
  args?: string[];
  workingDir?: string;
  envs: { key: string; value: string }[];
  mounts: Mount[];
  /** In `permissions`, r allows reading, w allows writing, and m allows creating the device file. */
  devices?: { containerPath: string; hostPath: string; permissions: string }[];
  labels: Record<string, string>;
  annotations: Record<string, string>;
  logPath: string;
  stdin?: boolean;
  /** Whether standard input closes when the first attached client disconnects. */
  stdinOnce?: boolean | undefined;
  tty?: boolean | undefined;
  linux: {
    resources: LinuxContainerResources;
    securityContext: {
      namespaceOptions: NamespaceOptions;
      maskedPaths: readonly string[];
      readonlyPaths: readonly string[];
      seccomp: { profileType: string; localhostRef?: string };
      privileged?: boolean;
      /** Capability names without the `CAP_` prefix. `ALL` means every capability. */
      capabilities?: { addCapabilities: string[]; dropCapabilities: string[] };
      runAsUser?: { value: string };
      runAsGroup?: { value: string };
      supplementalGroups?: string[];
      readonlyRootfs?: boolean;
      noNewPrivs?: boolean;
      apparmor?: { profileType: string; localhostRef?: string };
      selinuxOptions?: SELinuxOption;
    };
  };
}

export type LinuxContainerSecurityContext = ContainerConfig['linux']['securityContext'];

export type PodSandboxState = 'SANDBOX_READY' | 'SANDBOX_NOTREADY';
export type ContainerState = 'CONTAINER_CREATED' | 'CONTAINER_RUNNING' | 'CONTAINER_EXITED';

/** A sandbox: the environment that a Pod's containers share. `createdAt` is in nanoseconds since 1970. */
export interface PodSandbox {
  id: string;
  metadata: PodSandboxMetadata;
  state: PodSandboxState;
  createdAt: string;
  labels: Record<string, string>;
  annotations: Record<string, string>;
}

export interface PodSandboxStatus extends PodSandbox {
  /** `ip` is absent while the sandbox has no network. */
  network: { ip?: string };
}

export interface Container {
  id: string;
  podSandboxId: string;
  metadata: { name: string; attempt?: number };
  image: ImageSpec;
  imageRef: string;
  state: ContainerState;
  createdAt: string;
  labels: Record<string, string>;
  annotations: Record<string, string>;
}

export interface ContainerStatus {
  id: string;
  metadata: { name: string; attempt?: number };
  state: ContainerState;
  createdAt: string;
  startedAt?: string;
  finishedAt?: string;
  exitCode?: number;
  reason?: string;
  message?: string;
  image: { image: string };
  /** The image's name with its digest, such as `docker.io/library/nginx@sha256:…`. */
  imageRef: string;
  labels: Record<string, string>;
  annotations: Record<string, string>;
  mounts: Mount[];
  logPath: string;
  user: { linux: { uid?: string; gid?: string; supplementalGroups: string[] } };
}

export interface Image {
  id: string;
  repoTags: string[];
  repoDigests: string[];
  /** The size in bytes, as a string. */
  size: string;
  /** The numeric ID of the image's user. If both `uid` and `username` are missing, the user is root. */
  uid?: { value: string };
  username?: string;
}

interface Filter {
  readonly filter?: { readonly id?: string; readonly labelSelector?: Readonly<Record<string, string>> };
}

interface Streams {
  tty?: boolean;
  stdin?: boolean;
  stdout?: boolean;
  stderr?: boolean;
}

/** A container's resource usage. The numbers are strings, like all 64-bit fields. */
export interface ContainerStats {
  attributes: { id: string; metadata: { name: string; attempt?: number }; labels: Record<string, string> };
  cpu: { timestamp: string; usageCoreNanoSeconds: { value: string } };
  memory: { timestamp: string; workingSetBytes: { value: string } };
  writableLayer: { timestamp: string; usedBytes: { value: string } };
}

/** Request and response of each method. */
export interface CriMethods {
  RunPodSandbox: [{ config: PodSandboxConfig; runtimeHandler?: string }, { podSandboxId: string }];
  StopPodSandbox: [{ podSandboxId: string }, object];
  RemovePodSandbox: [{ podSandboxId: string }, object];
  PodSandboxStatus: [{ podSandboxId: string }, { status: PodSandboxStatus }];
  ListPodSandbox: [Filter, { items: PodSandbox[] }];
  CreateContainer: [
    { podSandboxId: string; config: ContainerConfig; sandboxConfig: PodSandboxConfig },
    { containerId: string },
  ];
  StartContainer: [{ containerId: string }, object];
  /** `timeout` is in seconds: how long the container gets between its stop signal and SIGKILL. */
  StopContainer: [{ containerId: string; timeout: string }, object];
  RemoveContainer: [{ containerId: string }, object];
  /**
   * Runs a command in a container and waits for it to exit. `timeout` is in seconds.
   * The response omits each field that is empty or 0.
   */
  ExecSync: [
    { containerId: string; cmd: string[]; timeout?: string },
    { stdout?: string; stderr?: string; exitCode?: number },
  ];
  /** Returns a `url` on the container runtime. Connecting to that URL runs `cmd` in the container. */
  Exec: [{ containerId: string; cmd: string[] } & Streams, { url: string }];
  /** Like Exec, but for the container's main process. */
  Attach: [{ containerId: string } & Streams, { url: string }];
  UpdateContainerResources: [{ containerId: string; linux: LinuxContainerResources }, object];
  UpdatePodSandboxResources: [
    { podSandboxId: string; overhead: LinuxContainerResources; resources: LinuxContainerResources },
    object,
  ];
  /** Prepares connections to ports in a sandbox. */
  PortForward: [{ podSandboxId: string; port: number[] }, { url: string }];
  ReopenContainerLog: [{ containerId: string }, object];
  ListContainers: [Filter, { containers: Container[] }];
  ContainerStatus: [{ containerId: string }, { status: ContainerStatus }];
  ImageStatus: [{ image: ImageSpec }, { image?: Image }];
  PullImage: [{ image: ImageSpec; auth?: AuthConfig; sandboxConfig: PodSandboxConfig }, { imageRef: string }];
  Status: [
    object,
    { status: { conditions: { type: string; status: boolean; reason?: string; message?: string }[] } },
  ];
  ListContainerStats: [Filter, { stats: ContainerStats[] }];
}

export type CriMethod = keyof CriMethods;
export type CriRequest<M extends CriMethod> = DeepReadonly<CriMethods[M][0]>;
export type CriResponse<M extends CriMethod> = DeepReadonly<CriMethods[M][1]>;

/** A container runtime: RuntimeService and ImageService together. */
export type CriRuntime = { [M in CriMethod]: (request: CriRequest<M>) => Promise<CriResponse<M>> };

/** An error from the runtime. gRPC prints it as `rpc error: code = <code> desc = <message>`. */
export class CriError extends Error {
  override readonly name = 'CriError';
  readonly code:
    | 'NotFound'
    | 'InvalidArgument'
    | 'AlreadyExists'
    | 'DeadlineExceeded'
    | 'FailedPrecondition'
    | 'Unavailable'
    | 'Unknown';

  constructor(code: CriError['code'], message: string) {
    super(message);
    this.code = code;
  }

  /** Formats the error as a gRPC client does. */
  override toString(): string {
    return `rpc error: code = ${this.code} desc = ${this.message}`;
  }
}
