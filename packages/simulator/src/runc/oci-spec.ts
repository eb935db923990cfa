/** A container's `config.json`: containerd writes it, and runc reads it. Source: opencontainers/runtime-spec 1.2.1. */
import type { SeccompProfile } from '../linux/credentials.ts';
import type { DeviceFile } from '../linux/devices.ts';

/** A range of ids in a user namespace, and where it starts on the node. */
interface IdMapping {
  readonly containerID: number;
  readonly hostID: number;
  readonly size: number;
}

/** A namespace that a container creates or joins. */
export interface OciNamespace {
  readonly type: 'pid' | 'ipc' | 'uts' | 'mount' | 'network' | 'cgroup' | 'user';
  /** The namespace to join. Without it, runc creates a new one. */
  readonly path?: string;
}

/** A mount in a container. runc applies the mounts in the order of `OciSpec.mounts`. */
export interface OciMount {
  readonly destination: string;
  readonly type: string;
  readonly source: string;
  readonly options: readonly string[];
  readonly uidMappings?: readonly IdMapping[];
  readonly gidMappings?: readonly IdMapping[];
}

/** What containerd tells runc about a container, in its `config.json`. Source: the OCI runtime specification. */
export interface OciSpec {
  readonly ociVersion: string;
  readonly process: {
    readonly terminal?: boolean;
    readonly user: { readonly uid: number; readonly gid: number; readonly additionalGids: readonly number[] };
    readonly args: readonly string[];
    readonly env: readonly string[];
    readonly cwd: string;
    /** The process's capability sets. Empty sets are omitted. */
    readonly capabilities: {
      readonly bounding?: readonly string[];
      readonly effective?: readonly string[];
      readonly permitted?: readonly string[];
    };
    readonly noNewPrivileges?: boolean;
    readonly oomScoreAdj: number;
  };
  readonly root: { readonly path: string; readonly readonly?: boolean };
  readonly hostname?: string;
  readonly mounts: readonly OciMount[];
  readonly annotations: Readonly<Record<string, string>>;
  readonly linux: {
    readonly uidMappings?: readonly IdMapping[];
    readonly gidMappings?: readonly IdMapping[];
    readonly sysctl?: Readonly<Record<string, string>>;
    readonly rootfsPropagation?: string;
    readonly cgroupsPath: string;
    readonly namespaces: readonly OciNamespace[];
    /** The devices that runc creates in addition to the default ones, such as /dev/null. */
    readonly devices?: readonly DeviceFile[];
    readonly resources: {
      /** What the container may do with devices: read (r), write (w), or make their files (m). */
      readonly devices?: readonly {
        readonly allow: boolean;
        /** A rule without a type or numbers applies to all devices. */
        readonly type?: 'c' | 'b';
        readonly major?: number;
        readonly minor?: number;
        readonly access: string;
      }[];
      readonly cpu: { readonly shares: number; readonly period?: number; readonly quota?: number };
      readonly memory?: { readonly limit?: number; readonly swap?: number };
      /** Files of cgroup v2, with their values. */
      readonly unified?: Readonly<Record<string, string>>;
    };
    readonly seccomp?: SeccompProfile;
    readonly maskedPaths?: readonly string[];
    readonly readonlyPaths?: readonly string[];
  };
}
