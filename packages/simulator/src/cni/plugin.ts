/** What CNI plugins get and return. Source: the CNI specification 1.0. */
import type { RandomStream } from '../sim/random.ts';

export interface CniResult {
  readonly cniVersion: string;
  readonly interfaces?: readonly { readonly name: string; readonly mac: string; readonly sandbox?: string }[];
  readonly ips?: readonly {
    readonly address: string;
    readonly gateway?: string;
    readonly interface?: number;
  }[];
  readonly routes?: readonly { readonly dst: string }[];
}

/**
 * A plugin's input: its entry in the `.conflist` file, the network's name and version, and the previous
 * result.
 */
export interface CniConfig {
  readonly cniVersion: string;
  readonly name: string;
  readonly type: string;
  readonly ipam?: {
    readonly type: string;
    readonly subnet?: string;
    readonly ranges?: readonly (readonly { readonly subnet: string }[])[];
    readonly routes?: readonly { readonly dst: string }[];
  };
  readonly runtimeConfig?: { readonly portMappings: readonly PortMapping[] };
  readonly prevResult?: CniResult;
  readonly [key: string]: unknown;
}

/** The environment variables that a plugin is called with. */
export type CniEnvironment = Readonly<
  Record<`CNI_${'COMMAND' | 'CONTAINERID' | 'NETNS' | 'IFNAME' | 'ARGS' | 'PATH'}`, string>
>;

/** A plugin's implementation of one command, such as ADD. */
export interface CniPlugin {
  /** How long the plugin takes, not counting the IPAM plugin that it may call. */
  readonly micros: number;
  /** Runs the command, and returns what the real plugin would print. Throws an Error if the command fails. */
  run(
    config: CniConfig,
    environment: CniEnvironment,
    context: CniContext,
  ): CniResult | void | Promise<CniResult | undefined>;
}

/** The plugins, by the `type` that a configuration uses to name them. */
export type CniPlugins = Readonly<Record<string, CniPlugin>>;

/** The state that plugins keep on a node. */
export interface CniState {
  readonly nodeAddress: string;
  /** The files in the host-local plugin's data directory, which map each assigned IP to a container id. */
  readonly leases: Map<string, string>;
  /**
   * The ptp plugin's results whose veth pairs haven't been built yet, by container id. node-network.ts builds
   * the pairs lazily.
   */
  readonly newPairs: Map<string, CniResult>;
  /** The configuration that the portmap plugin received, by container id. */
  readonly portMaps: Map<string, CniConfig>;
}

/** The node state and helpers that a running plugin can use. */
export interface CniContext {
  readonly node: CniState;
  readonly random: RandomStream;
  /** Runs the IPAM plugin with the same command, configuration and environment. */
  delegate(): Promise<CniResult | undefined>;
}

/**
 * A host port that's forwarded to a Pod. The keys are capitalized because containerd sends its Go field
 * names.
 */
export interface PortMapping {
  readonly HostPort: number;
  readonly ContainerPort: number;
  readonly Protocol: string;
  readonly HostIP: string;
}
