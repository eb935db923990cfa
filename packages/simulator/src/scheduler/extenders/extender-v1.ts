/**
 * The JSON bodies that the scheduler and an extender exchange. The capitalized field names are intended.
 * Source: k8s.io/kube-scheduler/extender/v1/types.go, 1.36.4.
 */
import type { Node, Pod } from '../../api/generated/core-v1.ts';

/** What the scheduler sends an extender, to filter nodes or to score them. */
export interface ExtenderArgs {
  readonly Pod: Pod;
  /** The nodes that could run the Pod. It's null if the extender is `nodeCacheCapable`. */
  readonly Nodes: { readonly items: readonly Node[] } | null;
  /** Only the nodes' names, if the extender is `nodeCacheCapable`. Otherwise, it's null. */
  readonly NodeNames: readonly string[] | null;
}

/** How an extender answers the `filterVerb`: with the nodes that are left, in the same form as in the request. */
export interface ExtenderFilterResult {
  readonly Nodes?: { readonly items: readonly Node[] } | null;
  readonly NodeNames?: readonly string[] | null;
  /** Why the other nodes can't run the Pod, by name. */
  readonly FailedNodes?: Readonly<Record<string, string>> | null;
  /** Like `FailedNodes`, for nodes where it wouldn't help to evict other Pods. */
  readonly FailedAndUnresolvableNodes?: Readonly<Record<string, string>> | null;
  /** An error message, if the extender failed. */
  readonly Error?: string;
}

/** How an extender answers the `prioritizeVerb`: with a whole number from 0 to 10 for each node. */
export type HostPriorityList = readonly { readonly Host: string; readonly Score: number }[];
