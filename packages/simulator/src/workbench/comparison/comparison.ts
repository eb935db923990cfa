/**
 * The options and results of `compareSchedulers`, which compares the default scheduler with a custom one
 * (your "rule"). A "day" is one round, in which both schedulers place all Pods from scratch.
 */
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
  /** The `schedulerName` of the profile that schedules every Pod, whichever scheduler the Pod asks for. */
  readonly profile?: string;
  /**
   * Your own metrics, by name. Each function gets the nodes at the end of a day. The printed table treats a
   * lower value as better.
   */
  readonly figures?: Readonly<Record<string, (nodes: NodeInfo[]) => number>>;
  /** How many days to simulate, from 1 to 100. The default is 30. */
  readonly days?: number;
  /** Decides each day's order of Pods and nodes. The default is `host.seed`. */
  readonly seed?: number;
  /** The time between the arrivals of two Pods. The default is `10ms`. With `0s`, all arrive at once. */
  readonly interval?: Duration;
}

/** The metrics at the end of one day of a comparison. */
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
  /** The values of your own metrics (the `figures` option), by name. */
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
  /** Whether Pods kept preempting each other, so that the day had to stop replacing the victims. */
  readonly keepsPreempting?: boolean;
  /** The custom plugins of the first profile that has any. */
  readonly plugins?: readonly {
    readonly name: string;
    /** Its extension points, such as `Filter` and `PostBind`. */
    readonly points: readonly string[];
    readonly weight: number;
  }[];
  readonly figures: DayFigures;
  /** Whether a custom plugin did more than let every node through, with equal scores. */
  readonly hasPluginActed: boolean;
  /**
   * How often a custom filter rejected a node, over all scheduling attempts. Undefined without such a filter.
   */
  readonly rejections?: number;
  /** The longest time from choosing a Pod's node to binding the Pod, if a plugin delayed that. */
  readonly bindingDelay?: Micros;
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

/** A field or feature that your code needs, but that the comparison doesn't provide. */
export interface UntestedField {
  readonly kind?: 'Pod' | 'Node';
  /**
   * The field's path, such as `status.nodeInfo`. If there's no `kind`, a feature, such as `volume limits`.
   */
  readonly path: string;
  /**
   * Why it's missing: it was `removed` when the cluster was pasted, it's `absent` from the cluster file, it
   * only exists once a Pod has started (`unstarted`), or the comparison leaves it out (`unsimulated`).
   */
  readonly cause: 'removed' | 'absent' | 'unstarted' | 'unsimulated';
  /** The name of the custom metric that reads the field. Undefined if your rule needs the field. */
  readonly figure?: string;
}

/** A field that your plugin read, but that no Pod or node in the cluster has. */
export interface AbsentRead {
  readonly kind: 'Pod' | 'Node';
  /** The field's path, such as `metadata.labels`. */
  readonly path: string;
  /** The missing key, if the field is a map. */
  readonly key?: string;
}

/** A resource amount that your plugin read from the wrong property, so it got undefined. */
export interface Misread {
  /** What the plugin read, such as `node.allocatable.cpu`. */
  readonly read: string;
  /** What it should have read, such as `node.allocatable.milliCpu`. */
  readonly instead: string;
}

/** The result of `compareSchedulers`. */
export interface Comparison {
  readonly nodes: readonly DeepReadonly<Node>[];
  readonly pods: readonly {
    /** The Pod's namespace and name, such as `default/web-1`. */
    readonly key: string;
    /** The name of the Pod's owner, with its namespace unless that's `default`. */
    readonly app: string;
    /** The kind of the Pod's owner, such as `Deployment` or `Job`. Empty if it has no owner. */
    readonly ownerKind?: string;
    /** Its `priorityClassName`, or else its priority. */
    readonly priorityClass?: string;
    /** The Pod's total resource requests, as computed by `podRequests`. */
    readonly requests: Readonly<Record<string, number>>;
    readonly nodeSelector?: Readonly<Record<string, string>>;
    /** Whether it's a DaemonSet's Pod or a static Pod, which stays on its node. */
    readonly isFixed: boolean;
    /**
     * Why the default filters reject the node where the Pod really runs. If set, neither scheduler moves the
     * Pod.
     */
    readonly keptBecause?: string;
    /** The zone that the Pod must stay in, because it has a volume claim. */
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
  /** Details of what couldn't be tested: each missing field or feature, and why it's missing. */
  readonly untested?: readonly UntestedField[];
  /** The fields that your plugin read but no object has. Unlike `untested`, they never change a verdict. */
  readonly absent?: readonly AbsentRead[];
  readonly misread?: readonly Misread[];
  /** The fields that your plugin read, and that have the same value in all Pods, or in all nodes. */
  readonly uniform?: readonly {
    readonly kind: 'Pod' | 'Node';
    readonly path: string;
    readonly value: string;
  }[];
  /** Whether your plugin passed a plain number to `handle.sleep`, which counts microseconds. */
  readonly hasUnitlessSleep?: boolean;
  /** The labels that your plugin read from a node, and that some node has. */
  readonly labelsRead?: readonly string[];
  /** The simulated time at which your program first read `Date`, if it did. */
  readonly dateReadAt?: Micros;
  readonly plannedDays: number;
  readonly days: readonly ComparedDay[];
  /** Whether the first day ended the same way when it ran once more. Undefined unless all days have run. */
  readonly repeats?: boolean;
}
