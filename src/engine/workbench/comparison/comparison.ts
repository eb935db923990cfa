/** What goes into a comparison of two schedulers, and what comes out. */
import type { Node } from '../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../api/object.ts';
import type { NodeInfo } from '../../plugin-api/scheduling/node-info.ts';
import type { SchedulerConfiguration } from '../../scheduler/configuration/scheduler-configuration.ts';
import type { ReaderPlugins } from '../../scheduler/framework/profile.ts';
import type { Duration, Micros } from '../../sim/time.ts';

/** The options of `compareSchedulers`. */
export interface ComparisonOptions {
  /**
   * YAML with Nodes, and with Deployments, StatefulSets or Pods, such as the output of
   * `kubectl get nodes,pods -A -o yaml`. It can have 200 nodes and 5,000 Pods.
   */
  readonly cluster: string;
  /** Your plugins and your KubeSchedulerConfiguration, as for `new Cluster`. */
  readonly scheduler?: ReaderPlugins & { readonly config?: string | SchedulerConfiguration };
  /** Gives every Pod to the configuration's profile with this `schedulerName`, whichever one it asks for. */
  readonly profile?: string;
  /** Your own metrics, by name. Each function gets the nodes at the end of a day. The table's verdict takes less as better. */
  readonly figures?: Readonly<Record<string, (nodes: NodeInfo[]) => number>>;
  /** From 1 to 100. The default is 30. */
  readonly days?: number;
  /** Decides each day's order of Pods and nodes. The default is `host.seed`. */
  readonly seed?: number;
  /** The time between two Pods. The default is `10ms`. With `0s`, they're all in the queue at once. */
  readonly interval?: Duration;
}

/** How a day of a comparison ended, in numbers. */
export interface DayFigures {
  /** Pods that didn't fit, or were preempted and didn't come back. */
  readonly pending: number;
  /** Pods that a Permit plugin or a scheduling gate holds back. */
  readonly waiting: number;
  /** Nodes with a Pod other than those of DaemonSets and static Pods. */
  readonly nodesInUse: number;
  readonly emptyNodes: number;
  /** Apps with several Pods that don't run in two zones, even if that's because a Pod didn't fit. */
  readonly appsAtRisk: number;
  /** Apps with several running Pods, all of them in the same zone. */
  readonly appsInOneZone: number;
  /** The sum of the label `price` over the nodes in use, if any node has that label. */
  readonly cost?: number;
  /** What your own functions returned. */
  readonly own?: Readonly<Record<string, number>>;
}

/** What one scheduler did on one day of a comparison. */
export interface DayOutcome {
  /** For each of the comparison's `pods`, its node's index in `nodes`, or the reason why it has none. */
  readonly places: readonly (number | 'pending' | 'waiting')[];
  /** Why Pods have no node, with indexes into the comparison's `pods`. */
  readonly unplaced?: readonly { readonly reason: string; readonly pods: readonly number[] }[];
  /** An index into the comparison's `pods` for each preemption, even if the Pod came back. */
  readonly preempted?: readonly number[];
  /** Pods kept preempting each other. To end the day, the victims weren't replaced anymore. */
  readonly keepsPreempting?: boolean;
  /** The custom plugins, as the first profile that has any ran them. */
  readonly plugins?: readonly {
    readonly name: string;
    /** Its extension points, such as `Filter` and `PostBind`. */
    readonly points: readonly string[];
    readonly weight: number;
  }[];
  readonly figures: DayFigures;
  /** Whether a custom plugin did more than let every node through, with equal scores. */
  readonly hasPluginActed: boolean;
  /** If a custom plugin has a filter, how often that rejected a node. Each try of a Pod counts. */
  readonly rejections?: number;
  /** The scheduler's message, if a plugin failed. */
  readonly error?: string;
}

/** One day of a comparison, without your rule and with it. */
export interface ComparedDay {
  /** Indexes into the comparison's `pods`, in the order of their arrival. */
  readonly order: readonly number[];
  readonly without: DayOutcome;
  readonly with: DayOutcome;
}

/** Something that your code needs, and that a comparison's days don't have. */
export interface UntestedField {
  readonly kind?: 'Pod' | 'Node';
  /** Such as `status.nodeInfo`. Without a `kind`, it's a few words, such as `volume limits`. */
  readonly path: string;
  /** A paste `removed` it, it's `absent` from the file, only a Pod that has started has it, or a day leaves it out. */
  readonly cause: 'removed' | 'absent' | 'unstarted' | 'unsimulated';
  /** The name of your metric, if that reads the field, and not your rule. */
  readonly figure?: string;
}

/** Something that your plugin read, and that no Pod or no node has. */
export interface AbsentRead {
  readonly kind: 'Pod' | 'Node';
  /** Such as `metadata.labels`. */
  readonly path: string;
  /** The missing key, if the field is a map. */
  readonly key?: string;
}

/** An amount that your plugin looked for in the wrong place, so it got undefined. */
export interface Misread {
  /** Such as `node.allocatable.cpu`. */
  readonly read: string;
  /** Such as `node.allocatable.milliCpu`. */
  readonly instead: string;
}

/** The result of `compareSchedulers`. */
export interface Comparison {
  readonly nodes: readonly DeepReadonly<Node>[];
  readonly pods: readonly {
    /** Such as `default/web-1`. */
    readonly key: string;
    /** The name of the Pod's owner, with its namespace unless that's `default`. */
    readonly app: string;
    /** Such as `Deployment` or `Job`. It's empty for a Pod without an owner. */
    readonly ownerKind?: string;
    /** Its `priorityClassName`, or else its priority. */
    readonly priorityClass?: string;
    /** As `podRequests` counts them. */
    readonly requests: Readonly<Record<string, number>>;
    readonly nodeSelector?: Readonly<Record<string, string>>;
    /** A DaemonSet's Pod or a static Pod, which stays on its node. */
    readonly isFixed: boolean;
    /** The default filters refuse the Pod on the node where it runs, for this reason. It stays there on both sides. */
    readonly keptBecause?: string;
    /** The Pod has a volume claim, so it stays in this zone. */
    readonly diskZone?: string;
  }[];
  readonly seed: number;
  /** A checksum of the cluster, the seed and the interval. Comparisons with the same digest had the same days. */
  readonly digest: string;
  /** Whether the configuration changes more than the custom plugins' own settings. */
  readonly isConfigured: boolean;
  /** Whether the configuration changes how Pods are preempted. */
  readonly changesPreemption?: boolean;
  /** The names of the configuration's profiles that get no Pod. */
  readonly unusedProfiles?: readonly string[];
  /** What the rule needs and the cluster file lacks, such as `annotations` or `images`. That part wasn't tested. */
  readonly missing?: readonly string[];
  /** The same in detail. */
  readonly untested?: readonly UntestedField[];
  /** What your plugin read, and no object has. Unlike `untested`, this never changes a verdict. */
  readonly absent?: readonly AbsentRead[];
  readonly misread?: readonly Misread[];
  /** The labels that your plugin read from a node, and that some node has. */
  readonly labelsRead?: readonly string[];
  /** The simulated time at which your program first read `Date`, if it did. */
  readonly dateReadAt?: Micros;
  readonly plannedDays: number;
  readonly days: readonly ComparedDay[];
  /** Whether the first day ended the same way when it ran once more. Undefined unless all days have run. */
  readonly repeats?: boolean;
}
