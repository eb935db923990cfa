/**
 * Spreads Pods over domains. A domain is a group of nodes with the same value for a label, such as one zone.
 * DoNotSchedule constraints reject nodes, and ScheduleAnyway constraints score nodes.
 * By default, the Pods of a Service are spread over hosts and zones.
 * Source: plugins/podtopologyspread, 1.36.4.
 */
import {
  type AnyPlugin,
  bothSelectors,
  type CycleState,
  type DeepReadonly,
  deepEqual,
  findUntoleratedTaint,
  type Handle,
  type Labels,
  type ListedResource,
  labelSelector,
  matchesRequiredNodeAffinity,
  type Node,
  type NodeInfo,
  naturalLogarithm,
  type PluginFactory,
  type PluginNodeScore,
  type QueueingHint,
  type ReadonlyPod,
  type Selector,
  type Service,
  Status,
  selectorFromSet,
  type TopologySpreadConstraint,
} from '#engine';

const reasonConstraints = "node(s) didn't match pod topology spread constraints";
const reasonLabel = `${reasonConstraints} (missing required label)`;
const filterKey = 'PreFilterPodTopologySpread';
const scoreKey = 'PreScorePodTopologySpread';
const HOSTNAME = 'kubernetes.io/hostname';

export interface PodTopologySpreadArgs {
  /**
   * Where a Pod with no `topologySpreadConstraints` gets its constraints: `System` means the built-in
   * constraints, and `List` means `defaultConstraints`.
   */
  readonly defaultingType: 'System' | 'List';
  readonly defaultConstraints?: readonly TopologySpreadConstraint[];
}

const systemConstraints: readonly TopologySpreadConstraint[] = [
  { topologyKey: HOSTNAME, maxSkew: 3, whenUnsatisfiable: 'ScheduleAnyway' },
  { topologyKey: 'topology.kubernetes.io/zone', maxSkew: 5, whenUnsatisfiable: 'ScheduleAnyway' },
];

export const PodTopologySpread = {
  name: 'PodTopologySpread',
  defaultArgs: { defaultingType: 'System' },
  create(args, handle) {
    const defaults = args.defaultingType === 'System' ? systemConstraints : (args.defaultConstraints ?? []);
    const constraintsOf = (pod: ReadonlyPod, action: string): Constraint[] => {
      const own = pod.spec.topologySpreadConstraints ?? [];
      const applied = (own.length > 0 ? own : defaults).filter((each) => each.whenUnsatisfiable === action);
      if (own.length > 0) return applied.map((constraint) => parseConstraint(constraint, pod));
      const selector = applied.length > 0 ? defaultSelector(pod, handle) : undefined;
      return selector ? applied.map((constraint) => ({ ...parseConstraint(constraint, pod), selector })) : [];
    };
    return {
      name: 'PodTopologySpread',
      preFilter(pod, _nodes, state) {
        const hard = constraintsOf(pod, 'DoNotSchedule');
        if (hard.length === 0) return Status.skip();
        const spread = handle.tally({
          key: keyOf(pod, filterKey, handle),
          start: () => new Spread(pod, hard),
          count: (spread, node, by) => spread.countNode(node, by),
        });
        state.write(filterKey, spread);
        return undefined;
      },
      addPod: (pod, added, node, state) => state.read<Spread>(filterKey)?.update(pod, added.pod, node, 1),
      removePod: (pod, removed, node, state) =>
        state.read<Spread>(filterKey)?.update(pod, removed.pod, node, -1),
      filter: (pod, node, state) => state.read<Spread>(filterKey)?.refusal(pod, node),
      preScore(pod, nodes, state) {
        // If true, a node is scored only if it has every constraint's `topologyKey` label.
        const needsAllKeys =
          (pod.spec.topologySpreadConstraints ?? []).length > 0 || args.defaultingType !== 'System';
        const soft = constraintsOf(pod, 'ScheduleAnyway');
        if (soft.length === 0) return Status.skip();
        state.write(scoreKey, countDomains(pod, soft, nodes, handle, needsAllKeys));
        return undefined;
      },
      score: (_pod, node, state) => crowding(node, state),
      normalizeScore: (scores, _pod, state) => invert(scores, state),
      // `signPod` lets the scheduler reuse one Pod's node scores for similar Pods. That doesn't work with
      // spread constraints. Default constraints can apply to any Pod, so omit `signPod` if there are any.
      ...(defaults.length === 0 && { signPod }),
      eventsToRegister: () => [
        {
          resource: 'Pod',
          actions: ['Add', 'Delete', 'UpdatePodLabel', 'UpdatePodToleration'],
          hint: (pod, before, after) =>
            podHint(pod, constraintsOf(pod, 'DoNotSchedule'), before as ReadonlyPod, after as ReadonlyPod),
        },
        {
          resource: 'Node',
          actions: ['Add', 'Delete', 'UpdateNodeLabel', 'UpdateNodeTaint'],
          hint: (pod, before, after) =>
            nodeHint(constraintsOf(pod, 'DoNotSchedule'), before as ReadonlyNode, after as ReadonlyNode),
        },
      ],
    };
  },
} satisfies PluginFactory<PodTopologySpreadArgs, AnyPlugin>;

const signPod = ({ spec }: ReadonlyPod): [] | Status =>
  spec.topologySpreadConstraints?.length
    ? Status.unschedulable('pods with topology constraints are not signable')
    : [];

type ReadonlyNode = DeepReadonly<Node>;

interface Constraint {
  readonly topologyKey: string;
  readonly maxSkew: number;
  readonly minDomains: number;
  readonly selector: Selector;
  readonly honorAffinity: boolean;
  readonly honorTaints: boolean;
}

function parseConstraint(constraint: DeepReadonly<TopologySpreadConstraint>, pod: ReadonlyPod): Constraint {
  const { labelSelector: own, matchLabelKeys = [], nodeAffinityPolicy, nodeTaintsPolicy } = constraint;
  const labels = pod.metadata.labels ?? {};
  const keys = matchLabelKeys.flatMap((key) =>
    typeof labels[key] !== 'string' ? [] : [[key, labels[key]] as const],
  );
  const selector = labelSelector(own);
  return {
    topologyKey: constraint.topologyKey,
    maxSkew: constraint.maxSkew,
    minDomains: constraint.minDomains ?? 1,
    selector:
      keys.length === 0 ? selector : bothSelectors(selectorFromSet(Object.fromEntries(keys)), selector),
    honorAffinity: (nodeAffinityPolicy ?? 'Honor') === 'Honor',
    honorTaints: nodeTaintsPolicy === 'Honor',
  };
}

/** Combines the selectors of the Pod's Services and of its controller. Undefined if there are none. */
function defaultSelector(pod: ReadonlyPod, handle: Handle): Selector | undefined {
  const services = selectedByServices(pod, handle);
  const owner = ownerSelector(pod, handle);
  const selectors = [selectorFromSet(Object.assign({}, ...services))];
  if (owner?.ofLabels) selectors.push(selectorFromSet(owner.selector as Labels));
  else if (owner) selectors.push(labelSelector(owner.selector));
  const [first, second] = selectors.filter(({ empty }) => !empty);
  return first && second ? bothSelectors(first, second) : first;
}

/** The selector of each Service that the Pod belongs to. */
const selectedByServices = (pod: ReadonlyPod, handle: Handle): Labels[] =>
  (handle.list('services') as readonly DeepReadonly<Service>[])
    .filter(({ metadata }) => metadata.namespace === pod.metadata.namespace)
    .map(({ spec }) => spec?.selector ?? {})
    .filter(
      (selector) =>
        Object.keys(selector).length > 0 && selectorFromSet(selector).matches(pod.metadata.labels),
    );

/**
 * Pods with these owners are spread by default (a Deployment's Pods belong to a ReplicaSet).
 * Source: plugins/helper/spread.go.
 */
const owners: Readonly<Record<string, ListedResource>> = {
  'v1 ReplicationController': 'replicationcontrollers',
  'apps/v1 ReplicaSet': 'replicasets',
  'apps/v1 StatefulSet': 'statefulsets',
};

/** The selector of the Pod's owner. `ofLabels` is true if the selector is a plain map of labels. */
function ownerSelector(
  { metadata }: ReadonlyPod,
  handle: Handle,
): { readonly ofLabels: boolean; readonly selector: object } | undefined {
  const owner = metadata.ownerReferences?.find(({ controller }) => controller);
  const resource = owner && owners[`${owner.apiVersion} ${owner.kind}`];
  const found = resource && handle.get(resource, `${metadata.namespace}/${owner.name}`);
  const selector = (found as { spec?: { selector?: object } } | undefined)?.spec?.selector;
  return selector && { ofLabels: resource === 'replicationcontrollers', selector };
}

/**
 * The key under which the counts of matching Pods are cached. It includes everything about `pod` that affects
 * those counts.
 */
function keyOf(pod: ReadonlyPod, what: string, handle: Handle): string {
  const { namespace, labels } = pod.metadata;
  const { topologySpreadConstraints: own, nodeSelector, affinity, tolerations } = pod.spec;
  const selectors = own?.length ? undefined : [selectedByServices(pod, handle), ownerSelector(pod, handle)];
  const nodePolicies = [nodeSelector, affinity?.nodeAffinity, tolerations];
  return JSON.stringify([what, namespace, labels, own, selectors, ...nodePolicies]);
}

const hasKeys = (node: NodeInfo, all: readonly Constraint[]): boolean =>
  all.every(({ topologyKey }) => typeof node.labels[topologyKey] === 'string');

/**
 * Whether to count the Pods on this node. The constraint's `nodeAffinityPolicy` and `nodeTaintsPolicy` can
 * exclude nodes where `pod` couldn't run.
 */
const includesNode = (
  { honorAffinity, honorTaints }: Constraint,
  pod: ReadonlyPod,
  node: NodeInfo,
): boolean =>
  !(honorAffinity && !matchesRequiredNodeAffinity(pod, node)) &&
  !(honorTaints && findUntoleratedTaint(node.taints, pod.spec.tolerations));

/** Counts the matching Pods, but not those that are being deleted. An empty selector doesn't count any. */
function countPods(node: NodeInfo, selector: Selector, namespace: string | undefined): number {
  if (selector.empty) return 0;
  let count = 0;
  for (const { metadata } of node.pods) {
    if (metadata.deletionTimestamp || metadata.namespace !== namespace) continue;
    if (selector.matches(metadata.labels)) count++;
  }
  return count;
}

/**
 * For each DoNotSchedule constraint, the number of matching Pods in each domain, such as a zone or a host.
 */
class Spread {
  readonly pod: ReadonlyPod;
  readonly constraints: readonly Constraint[];
  domains: readonly Map<string, number>[];
  #leasts: (number | undefined)[] = [];

  constructor(pod: ReadonlyPod, all: readonly Constraint[]) {
    this.pod = pod;
    this.constraints = all;
    this.domains = all.map(() => new Map());
  }

  clone(): Spread {
    const copy = new Spread(this.pod, this.constraints);
    copy.domains = this.domains.map((domain) => new Map(domain));
    return copy;
  }

  countNode(node: NodeInfo, by: number): void {
    if (!hasKeys(node, this.constraints)) return;
    for (const [index, constraint] of this.constraints.entries()) {
      if (!includesNode(constraint, this.pod, node)) continue;
      this.#add(index, node, by * countPods(node, constraint.selector, this.pod.metadata.namespace));
    }
  }

  update(pod: ReadonlyPod, changed: ReadonlyPod, node: NodeInfo, by: number): void {
    if (changed.metadata.namespace !== pod.metadata.namespace || !hasKeys(node, this.constraints)) return;
    for (const [index, constraint] of this.constraints.entries()) {
      if (constraint.selector.matches(changed.metadata.labels) && includesNode(constraint, pod, node))
        this.#add(index, node, by);
    }
  }

  refusal(pod: ReadonlyPod, node: NodeInfo): Status | undefined {
    for (const [index, { topologyKey, selector, maxSkew, minDomains }] of this.constraints.entries()) {
      const domain = node.labels[topologyKey];
      if (typeof domain !== 'string') return Status.unresolvable(reasonLabel);
      const self = selector.matches(pod.metadata.labels) ? 1 : 0;
      const skew = (this.domains[index]?.get(domain) ?? 0) + self - this.#least(index, minDomains);
      if (skew > maxSkew) return Status.unschedulable(reasonConstraints);
    }
    return undefined;
  }

  /** The Pod count of the emptiest domain (such as a zone), or 0 with fewer than `minDomains` domains. */
  #least(index: number, minDomains: number): number {
    const domains = this.domains[index] ?? new Map<string, number>();
    if (domains.size < minDomains) return 0;
    let least = this.#leasts[index];
    if (least === undefined) {
      least = Number.MAX_SAFE_INTEGER;
      for (const count of domains.values()) if (count < least) least = count;
      this.#leasts[index] = least;
    }
    return least;
  }

  #add(index: number, node: NodeInfo, by: number): void {
    const domain = node.labels[this.constraints[index]?.topologyKey ?? ''] ?? '';
    const domains = this.domains[index];
    domains?.set(domain, (domains.get(domain) ?? 0) + by);
    this.#leasts[index] = undefined;
  }
}

/** The data for scoring nodes. `domains` has one map per constraint, such as zone → number of Pods. */
interface SoftSpread {
  readonly constraints: readonly Constraint[];
  readonly ignored: ReadonlySet<string>;
  readonly domains: readonly Map<string, number>[];
  /** One weight per constraint, used in scoring. More zones or hosts mean a larger weight. */
  readonly weights: readonly number[];
}

function countDomains(
  pod: ReadonlyPod,
  all: readonly Constraint[],
  feasible: readonly NodeInfo[],
  handle: Handle,
  needsAllKeys: boolean,
): SoftSpread {
  const totals = handle.tally({
    key: keyOf(pod, scoreKey, handle),
    start: () => all.map(() => new Map<string, number>()),
    count(domains, node, by) {
      if (needsAllKeys && !hasKeys(node, all)) return;
      // The default constraints share one selector, so they share one count.
      let selector: Selector | undefined;
      let pods = 0;
      for (const [index, constraint] of all.entries()) {
        const counted = domains[index];
        // A hostname constraint ignores `nodeAffinityPolicy` and `nodeTaintsPolicy` here.
        const isHost = constraint.topologyKey === HOSTNAME;
        if (!counted || !(isHost || includesNode(constraint, pod, node))) continue;
        const domain = isHost ? node.name : (node.labels[constraint.topologyKey] ?? '');
        if (constraint.selector !== selector)
          pods = countPods(node, constraint.selector, pod.metadata.namespace);
        selector = constraint.selector;
        counted.set(domain, (counted.get(domain) ?? 0) + by * pods);
      }
    },
  });
  const ignored = new Set<string>();
  const domains = all.map(() => new Set<string>());
  for (const node of feasible) {
    if (needsAllKeys && !hasKeys(node, all)) {
      ignored.add(node.name);
      continue;
    }
    for (const [index, { topologyKey }] of all.entries())
      if (topologyKey !== HOSTNAME) domains[index]?.add(node.labels[topologyKey] ?? '');
  }
  const hosts = feasible.length - ignored.size;
  const weights = all.map(({ topologyKey }, index) =>
    naturalLogarithm((topologyKey === HOSTNAME ? hosts : (domains[index]?.size ?? 0)) + 2),
  );
  return { constraints: all, ignored, domains: totals, weights };
}

/**
 * Measures how crowded the node's domains (such as its zone) are with matching Pods. `invert` later gives the
 * least crowded nodes the highest scores.
 */
function crowding(node: NodeInfo, state: CycleState): number {
  const soft = state.read<SoftSpread>(scoreKey);
  if (!soft || soft.ignored.has(node.name)) return 0;
  let score = 0;
  for (const [index, { topologyKey, maxSkew }] of soft.constraints.entries()) {
    const domain = node.labels[topologyKey];
    if (typeof domain !== 'string') continue;
    const count = soft.domains[index]?.get(topologyKey === HOSTNAME ? node.name : domain) ?? 0;
    score += count * (soft.weights[index] ?? 0) + (maxSkew - 1);
  }
  return Math.round(score);
}

function invert(scores: PluginNodeScore[], state: CycleState): void {
  const ignored = state.read<SoftSpread>(scoreKey)?.ignored ?? new Set();
  let [least, most] = [Number.MAX_SAFE_INTEGER, 0];
  for (const { name, score } of scores) {
    if (ignored.has(name)) continue;
    least = Math.min(least, score);
    most = Math.max(most, score);
  }
  for (const entry of scores) {
    if (ignored.has(entry.name)) entry.score = 0;
    else entry.score = most === 0 ? 100 : Math.trunc((100 * (most + least - entry.score)) / most);
  }
}

/** Asks for a retry if the change from `before` to `after` could affect the waiting Pod's constraints. */
function podHint(
  pod: ReadonlyPod,
  all: Constraint[],
  before?: ReadonlyPod,
  after?: ReadonlyPod,
): QueueingHint {
  const counted = (other: ReadonlyPod): boolean =>
    other.metadata.uid === pod.metadata.uid ||
    (Boolean(other.spec.nodeName || other.status?.nominatedNodeName) &&
      other.metadata.namespace === pod.metadata.namespace);
  if ((after && !counted(after)) || (before && !counted(before))) return 'QueueSkip';
  const selected = ({ selector }: Constraint, other: ReadonlyPod | undefined): boolean =>
    other !== undefined && selector.matches(other.metadata.labels);
  if (!before || !after)
    return all.some((constraint) => selected(constraint, after ?? before)) ? 'Queue' : 'QueueSkip';
  const tolerates =
    after.metadata.uid === pod.metadata.uid &&
    !deepEqual(before.spec.tolerations ?? [], after.spec.tolerations ?? []) &&
    all.some(({ honorTaints }) => honorTaints);
  const helps =
    tolerates || all.some((constraint) => selected(constraint, before) !== selected(constraint, after));
  return helps ? 'Queue' : 'QueueSkip';
}

/** Retries the Pod if a node change could affect the spread, such as a new node or a changed zone label. */
function nodeHint(all: readonly Constraint[], before?: ReadonlyNode, after?: ReadonlyNode): QueueingHint {
  const labels = (node: ReadonlyNode) => node.metadata.labels ?? {};
  const inside = (node: ReadonlyNode | undefined): boolean =>
    node !== undefined && all.every(({ topologyKey }) => labels(node)[topologyKey] !== undefined);
  if (!before || !after) return inside(before ?? after) ? 'Queue' : 'QueueSkip';
  const moved =
    all.some(({ topologyKey }) => labels(before)[topologyKey] !== labels(after)[topologyKey]) ||
    !deepEqual(before.spec?.taints ?? [], after.spec?.taints ?? []);
  return inside(before) !== inside(after) || (inside(after) && moved) ? 'Queue' : 'QueueSkip';
}
