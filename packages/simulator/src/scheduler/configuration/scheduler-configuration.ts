/** The types of a KubeSchedulerConfiguration. Source: k8s.io/kube-scheduler/config/v1/types.go, 1.36.4. */
import type { TlsConfig } from '../../sim/http.ts';

/** The keys of a profile's `plugins`: the extension points, and `multiPoint`. */
export const pluginSets = [
  'preEnqueue',
  'queueSort',
  'preFilter',
  'filter',
  'postFilter',
  'preScore',
  'score',
  'reserve',
  'permit',
  'preBind',
  'bind',
  'postBind',
  'multiPoint',
  'placementGenerate',
  'placementScore',
] as const;

export type PluginSetName = (typeof pluginSets)[number];

/** A configuration as you write it. Every field has a default. */
export interface SchedulerConfiguration {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly parallelism?: number;
  readonly leaderElection?: Readonly<Record<string, unknown>>;
  readonly clientConnection?: Readonly<Record<string, unknown>>;
  readonly enableProfiling?: boolean;
  readonly enableContentionProfiling?: boolean;
  /** The search stops once this percentage of the nodes fits. With 0, it depends on the cluster's size. */
  readonly percentageOfNodesToScore?: number;
  readonly podInitialBackoffSeconds?: number;
  readonly podMaxBackoffSeconds?: number;
  /** A Pod picks a profile with its `schedulerName`. */
  readonly profiles?: readonly SchedulerProfile[];
  readonly delayCacheUntilActive?: boolean;
  /** Servers that the scheduler calls after its own plugins. */
  readonly extenders?: readonly Extender[];
}

export interface Extender {
  /** The extender's base URL, such as `http://localhost:8888`. Requests go to `<urlPrefix>/<verb>`. */
  readonly urlPrefix: string;
  readonly filterVerb?: string;
  readonly prioritizeVerb?: string;
  readonly preemptVerb?: string;
  readonly bindVerb?: string;
  /** The multiplier for the extender's scores. Required with a `prioritizeVerb`. */
  readonly weight?: number;
  readonly enableHTTPS?: boolean;
  readonly tlsConfig?: TlsConfig;
  /** The timeout of each request. The default is `5s`. */
  readonly httpTimeout?: string;
  /** Whether the extender has its own copy of the nodes, so that it only needs their names. */
  readonly nodeCacheCapable?: boolean;
  /** If set, the extender is only called for Pods that request one of these resources. */
  readonly managedResources?: readonly { readonly name: string; readonly ignoredByScheduler?: boolean }[];
  /** Whether scheduling continues if the extender fails. */
  readonly ignorable?: boolean;
}

export interface SchedulerProfile {
  readonly schedulerName?: string;
  readonly percentageOfNodesToScore?: number;
  readonly plugins?: Partial<Readonly<Record<PluginSetName, PluginSet>>>;
  /** Arguments for plugins, which override their defaults. */
  readonly pluginConfig?: readonly PluginConfig[];
}

export interface PluginSet {
  readonly enabled?: readonly PluginReference[];
  /** The default plugins to turn off. The name `*` turns off all of them. */
  readonly disabled?: readonly PluginReference[];
}

export interface PluginReference {
  readonly name: string;
  readonly weight?: number;
}

export interface PluginConfig {
  readonly name: string;
  readonly args?: Readonly<Record<string, unknown>>;
}

/** A configuration with all defaults filled in. */
export interface CompleteConfiguration extends SchedulerConfiguration {
  readonly parallelism: number;
  readonly percentageOfNodesToScore: number;
  readonly podInitialBackoffSeconds: number;
  readonly podMaxBackoffSeconds: number;
  readonly profiles: readonly CompleteProfile[];
}

export interface CompleteProfile extends SchedulerProfile {
  readonly schedulerName: string;
  readonly plugins: Readonly<Record<PluginSetName, PluginSet>>;
  readonly pluginConfig: readonly (PluginConfig & { readonly args: Readonly<Record<string, unknown>> })[];
}
