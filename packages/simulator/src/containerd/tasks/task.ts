/** containerd's records of its sandboxes and containers. */

import type { DeepReadonly } from '../../api/object.ts';
import {
  type Container,
  type ContainerConfig,
  type ContainerStatus,
  CriError,
  type PodSandboxConfig,
} from '../../api/types/cri-v1.ts';
import type { Cni, SandboxNetwork } from '../../cni/cni.ts';
import type { MountNamespace } from '../../linux/mounts.ts';
import type { LinuxProcess, ProcessGroup } from '../../linux/process.ts';
import type { OciSpec } from '../../runc/oci-spec.ts';
import type { Runc } from '../../runc/runc.ts';
import { type PerSimulation, perSimulation } from '../../sim/per-simulation.ts';
import type { RandomStream } from '../../sim/random.ts';
import type { Simulation } from '../../sim/simulation.ts';
import { EPOCH_SECONDS, type Micros } from '../../sim/time.ts';
import type { Emit, Trace } from '../../trace/trace.ts';
import type { ImageStore } from '../images/image-store.ts';
import type { RegistryImage } from '../images/registry.ts';

/** The state of containerd on one node. */
export interface Node {
  readonly sim: Simulation;
  readonly trace: Trace;
  /** The runtime's name, such as `containerd/node-1`. */
  readonly name: string;
  readonly emit: Emit;
  readonly random: RandomStream;
  readonly cni: Cni;
  readonly runc: Runc;
  readonly images: ImageStore;
  readonly sandboxes: Map<string, Sandbox>;
  readonly tasks: Map<string, Task>;
  /** When containerd stopped. Undefined while it runs. */
  stoppedAt?: Micros | undefined;
}

export type SandboxConfig = DeepReadonly<PodSandboxConfig>;

export interface Sandbox {
  readonly id: string;
  readonly config: SandboxConfig;
  readonly image: RegistryImage;
  /** runc's settings for `pause`, the idle process that keeps the sandbox's Linux namespaces alive. */
  readonly spec: OciSpec;
  readonly network: SandboxNetwork | undefined;
  readonly createdAt: Micros;
  state: 'SANDBOX_READY' | 'SANDBOX_NOTREADY';
  /** The sandbox's pause process. Undefined until something inspects the sandbox. */
  processes?: ProcessGroup;
  /** The parent process of the Pod's containers. The simulator creates this object only when it's needed. */
  shim?: LinuxProcess;
  /** Whether a request is stopping the sandbox right now. */
  stopping?: boolean;
}

/** containerd's record of one container. */
export interface Task {
  readonly id: string;
  readonly sandbox: Sandbox;
  readonly config: DeepReadonly<ContainerConfig>;
  readonly image: RegistryImage;
  readonly createdAt: Micros;
  state: Container['state'];
  /** The config.json that runc gets. */
  spec: OciSpec;
  /** Becomes true when StartContainer is called, and stays true. */
  starting?: boolean;
  /** The container's root filesystem, with everything that's mounted into it. */
  files?: MountNamespace;
  /** The container's processes. Undefined until the simulator needs to run them (see deferred-program.ts). */
  processes?: ProcessGroup;
  /** The writer of the container's log. It's undefined until the container's command runs. */
  log?: { readonly lastLine: string; reopen(): void; resume(): void };
  /** Measures the container's writable layer. It's undefined until the container's command runs. */
  writtenBytes?: () => number;
  startedAt?: Micros;
  /** The status fields that are set when the container exits. */
  end?: Pick<ContainerStatus, 'finishedAt' | 'exitCode' | 'reason' | 'message'>;
  /** Why the container ended, if its exit code doesn't explain it. */
  reason?: 'OOMKilled' | 'StartError' | 'Unknown';
  /** Why the container couldn't start. */
  message?: string;
  /** Whether containerd restarted while this container was running. */
  isRecovered?: boolean;
  /** Whether the shim (the container's parent process) was killed. */
  isOrphaned?: boolean;
  /** Makes the pending StopContainer request fail. Undefined if no such request is waiting. */
  abortStop?: (() => void) | undefined;
  /** Whether StopContainer has sent a stop signal. If so, StopContainer records the exit when the process ends. */
  stopping?: boolean;
}

/** The memory that a container uses before its programs allocate any. */
export const IDLE_BYTES: number = 4 * 1_048_576;

export const tasksIn = ({ tasks }: Node, { id }: Sandbox): Task[] =>
  [...tasks.values()].filter(({ sandbox }) => sandbox.id === id);

export const podKey = ({ metadata }: SandboxConfig): string => `${metadata.namespace}/${metadata.name}`;

/** The fields that identify a container in a trace event. */
export function identityOf({ id, sandbox, config }: Task): { pod: string; container: string; id: string } {
  return { pod: podKey(sandbox.config), container: config.metadata.name, id };
}

/** Extracts the node's name from the runtime's name: `containerd/node-1` becomes `node-1`. */
export const nodeNameOf = ({ name }: Node): string => name.slice(name.indexOf('/') + 1);

const notFound = (kind: 'sandbox' | 'container', id: string): CriError =>
  new CriError('NotFound', `an error occurred when try to find ${kind} "${id}": not found`);

/** Returns the sandbox with this id, or throws a CriError. */
export function sandboxById({ sandboxes }: Node, id: string): Sandbox {
  const sandbox = sandboxes.get(id);
  if (!sandbox) throw notFound('sandbox', id);
  return sandbox;
}

/** Returns the container with this id, or throws a CriError. */
export function taskById({ tasks }: Node, id: string): Task {
  const task = tasks.get(id);
  if (!task) throw notFound('container', id);
  return task;
}

/** Formats a time as nanoseconds since 1970, for the Container Runtime Interface (CRI). */
export const nanos = (at: Micros): string =>
  `${EPOCH_SECONDS + Math.floor(at / 1_000_000)}${String(at % 1_000_000).padStart(6, '0')}000`;

/** The state of containerd on each node, keyed by a name such as `containerd/node-1`. */
export const runtimes: PerSimulation<Map<string, Node>> = perSimulation(() => new Map());

/** Lets a node's `systemctl` stop or start the kubelet or containerd. The Cluster supplies `change`. */
export const systemd: PerSimulation<{
  change?: (change: { readonly stop: string } | { readonly start: string }) => Promise<void>;
}> = perSimulation(() => ({}));
