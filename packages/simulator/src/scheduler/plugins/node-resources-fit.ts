/**
 * Rejects nodes without enough free resources. By default, it prefers those with the most left
 * (LeastAllocated). It can also prefer those with the least left (MostAllocated), or follow a curve
 * (RequestedToCapacityRatio).
 * Source: plugins/noderesources/fit.go, least_allocated.go, most_allocated.go,
 * requested_to_capacity_ratio.go, 1.36.4.
 */
import {
  type AnyPlugin,
  type DeepReadonly,
  isExtendedResource,
  type Node,
  NodeInfo,
  type PluginFactory,
  podRequests,
  type QueueingHintFunction,
  type ReadonlyPod,
  Resource,
  type ResourceUse,
  resourcesFragment,
  resourceUse,
  Status,
  scoredPodRequests,
} from '#engine';

export interface ResourceWeight {
  readonly name: string;
  readonly weight: number;
}

export interface ScoringStrategy {
  readonly type: 'LeastAllocated' | 'MostAllocated' | 'RequestedToCapacityRatio';
  readonly resources: readonly ResourceWeight[];
  /** For `RequestedToCapacityRatio`: points sorted by utilization (0 to 100), each with a score (0 to 10). */
  readonly requestedToCapacityRatio?: { readonly shape: Curve };
}

type Curve = readonly { readonly utilization: number; readonly score: number }[];

export interface NodeResourcesFitArgs {
  /**
   * Extended resources that aren't checked when filtering nodes, such as `example.com/gpu`.
   * `ignoredResourceGroups` lists prefixes instead, such as `example.com`.
   */
  readonly ignoredResources?: readonly string[];
  readonly ignoredResourceGroups?: readonly string[];
  readonly scoringStrategy: ScoringStrategy;
}

type IgnoredResources = Pick<NodeResourcesFitArgs, 'ignoredResources' | 'ignoredResourceGroups'>;

interface FitState {
  readonly request: Resource;
}

const filterKey = 'PreFilterNodeResourcesFit';
const scoreKey = 'PreScoreNodeResourcesFit';

export const NodeResourcesFit = {
  name: 'NodeResourcesFit',
  defaultArgs: {
    scoringStrategy: {
      type: 'LeastAllocated',
      resources: [
        { name: 'cpu', weight: 1 },
        { name: 'memory', weight: 1 },
      ],
    },
  },
  create(args) {
    const { resources } = args.scoringStrategy;
    const scorer = scorerOf(args.scoringStrategy);
    const amountsOf = (pod: ReadonlyPod): number[] => {
      const requests = scoredPodRequests(pod);
      return resources.map(({ name }) => requests.get(name) ?? 0);
    };
    return {
      name: 'NodeResourcesFit',
      preFilter(pod, _nodes, state) {
        state.write(filterKey, { request: requestOf(pod) } satisfies FitState);
      },
      filter(_pod, node, state) {
        const fit = state.read<FitState>(filterKey);
        if (!fit) return Status.error(`error reading "${filterKey}" from cycleState: not found`);
        return insufficient(fit.request, node, args);
      },
      preScore: (pod, _nodes, state) => state.write(scoreKey, amountsOf(pod)),
      score(pod, node, state) {
        const all = state.read<number[]>(scoreKey) ?? amountsOf(pod);
        return scorer(
          resources.map(({ name }, index) => resourceUse(node, name, all[index] ?? 0, node.nonZeroRequested)),
        );
      },
      signPod: (pod) => [resourcesFragment(pod)],
      eventsToRegister: () => [
        { resource: 'Pod', actions: ['Delete', 'UpdatePodScaleDown'], hint: podChanged },
        { resource: 'Node', actions: ['Add', 'UpdateNodeAllocatable'], hint: nodeChanged },
        { resource: 'resource.k8s.io/DeviceClass', actions: ['Add', 'Update'], hint: deviceClassChanged },
      ],
    };
  },
} satisfies PluginFactory<NodeResourcesFitArgs, AnyPlugin>;

function requestOf(pod: ReadonlyPod): Resource {
  const request = new Resource();
  request.add(podRequests(pod));
  return request;
}

/** Retries `pod` if another Pod has freed resources, or if `pod` itself has changed. */
const podChanged: QueueingHintFunction = (pod, before, after) => {
  const [was, is] = [before, after] as (ReadonlyPod | undefined)[];
  if (!is) return was?.spec.nodeName || was?.status?.nominatedNodeName ? 'Queue' : 'QueueSkip';
  if (is.metadata.uid === pod.metadata.uid) return 'Queue';
  if (!was || !is.spec.nodeName) return 'QueueSkip';
  const [then, now] = [podRequests(was), podRequests(is)];
  const freed = [...podRequests(pod)].some(
    ([name, amount]) => amount > 0 && (then.get(name) ?? 0) > (now.get(name) ?? 0),
  );
  return freed ? 'Queue' : 'QueueSkip';
};

/** Asks for a retry if a node is new or has more allocatable resources, and is big enough for the Pod. */
const nodeChanged: QueueingHintFunction = (pod, before, after) => {
  const request = requestOf(pod);
  const is = new NodeInfo(after as DeepReadonly<Node>);
  if (insufficient(request, is, {})) return 'QueueSkip';
  if (!before) return 'Queue';
  const [had, has] = [new NodeInfo(before as DeepReadonly<Node>).allocatable, is.allocatable];
  const grown =
    has.allowedPodNumber > had.allowedPodNumber ||
    (request.milliCpu > 0 && has.milliCpu > had.milliCpu) ||
    (request.memory > 0 && has.memory > had.memory) ||
    (request.ephemeralStorage > 0 && has.ephemeralStorage > had.ephemeralStorage) ||
    [...request.scalar].some(
      ([name, amount]) => amount > 0 && (has.scalar.get(name) ?? 0) > (had.scalar.get(name) ?? 0),
    );
  return grown ? 'Queue' : 'QueueSkip';
};

/** Retries the Pod if a DeviceClass starts to offer a resource that the Pod requests, such as a GPU. */
const deviceClassChanged: QueueingHintFunction = (pod, before, after) => {
  type DeviceClass = { readonly spec?: { readonly extendedResourceName?: string } } | undefined;
  const served = (each: unknown): string => (each as DeviceClass)?.spec?.extendedResourceName ?? '';
  if (before && served(before) === served(after)) return 'QueueSkip';
  const requests = podRequests(pod);
  const implicit = `deviceclass.resource.kubernetes.io/${after?.metadata.name}`;
  return requests.has(served(after)) || (!before && requests.has(implicit)) ? 'Queue' : 'QueueSkip';
};

/**
 * Rejects the node if it has too little left of a resource. If the Pod wouldn't fit even on the empty node,
 * the status is `unresolvable`, which means that preemption can't help.
 */
function insufficient(request: Resource, node: NodeInfo, args: IgnoredResources): Status | undefined {
  const { allocatable, requested } = node;
  const reasons: string[] = [];
  let hopeless = false;
  if (node.pods.length + 1 > allocatable.allowedPodNumber) reasons.push('Too many pods');
  const check = (name: string, want: number, has: number, used: number): void => {
    if (want === 0 || want <= has - used) return;
    reasons.push(`Insufficient ${name}`);
    if (want > has) hopeless = true;
  };
  check('cpu', request.milliCpu, allocatable.milliCpu, requested.milliCpu);
  check('memory', request.memory, allocatable.memory, requested.memory);
  const { ephemeralStorage } = request;
  check('ephemeral-storage', ephemeralStorage, allocatable.ephemeralStorage, requested.ephemeralStorage);
  if (request.scalar.size > 0) {
    // Sort the resources to get a stable message. kube-scheduler lists them in random order.
    for (const [name, want] of [...request.scalar].sort(([a], [b]) => (a < b ? -1 : 1))) {
      if (isIgnored(name, args)) continue;
      check(name, want, allocatable.scalar.get(name) ?? 0, requested.scalar.get(name) ?? 0);
    }
  }
  if (reasons.length === 0) return undefined;
  return hopeless ? Status.unresolvable(...reasons) : Status.unschedulable(...reasons);
}

const isIgnored = (name: string, { ignoredResources, ignoredResourceGroups }: IgnoredResources): boolean =>
  isExtendedResource(name) &&
  ((ignoredResources?.includes(name) ?? false) ||
    (ignoredResourceGroups?.includes(name.slice(0, name.indexOf('/'))) ?? false));

/** Returns a function that scores each resource of a node, and takes the weighted average. */
function scorerOf(strategy: ScoringStrategy): (uses: readonly ResourceUse[]) => number {
  const { type, resources, requestedToCapacityRatio } = strategy;
  const followsCurve = type === 'RequestedToCapacityRatio';
  const curve = (requestedToCapacityRatio?.shape ?? []).map((each) => ({ ...each, score: each.score * 10 }));
  const linear = type === 'MostAllocated' ? mostAllocated : leastAllocated;
  const round = followsCurve ? Math.round : Math.trunc;
  return (uses) => {
    let sum = 0;
    let weights = 0;
    for (const [index, { weight }] of resources.entries()) {
      const use = uses[index];
      if (!use || use.allocatable === 0) continue;
      const score = followsCurve ? onCurve(curve, use) : linear(use);
      // `RequestedToCapacityRatio` ignores zero scores when it computes the average.
      if (followsCurve && score <= 0) continue;
      sum += score * weight;
      weights += weight;
    }
    return weights === 0 ? 0 : round(sum / weights);
  };
}

const leastAllocated = ({ allocatable, requested }: ResourceUse): number =>
  requested > allocatable ? 0 : Math.trunc(((allocatable - requested) * 100) / allocatable);

const mostAllocated = ({ allocatable, requested }: ResourceUse): number =>
  Math.trunc((Math.min(requested, allocatable) * 100) / allocatable);

/** Turns a resource's utilization (0 to 100%) into a score, by interpolating between the curve's points. */
function onCurve(curve: Curve, { allocatable, requested }: ResourceUse): number {
  const utilization = requested > allocatable ? 100 : Math.trunc((requested * 100) / allocatable);
  for (const [index, point] of curve.entries()) {
    if (utilization > point.utilization) continue;
    const before = curve[index - 1];
    if (!before) return point.score;
    const rise = (point.score - before.score) * (utilization - before.utilization);
    return before.score + Math.trunc(rise / (point.utilization - before.utilization));
  }
  return curve.at(-1)?.score ?? 0;
}
