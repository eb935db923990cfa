/**
 * Makes room for a Pod by deleting Pods with a lower priority, called victims. The plugin finds the nodes
 * where deleting victims would make the Pod fit, and picks the node where that does the least harm. It spares
 * as many Pods as it can, starting with those that a PodDisruptionBudget protects.
 * Source: plugins/defaultpreemption and framework/preemption, 1.36.4.
 */
import {
  type AnyPlugin,
  type PreemptionCandidate as Candidate,
  type CycleState,
  countReasons,
  type DeepReadonly,
  type Handle,
  type KubeObject,
  type LabelSelector,
  labelSelector,
  type NodeInfo,
  NodeToStatus,
  type PluginFactory,
  type PodInfo,
  type ReadonlyPod,
  Status,
} from '#engine';

const noVictims = 'No preemption victims found for incoming pod';
const notHelpful = 'Preemption is not helpful for scheduling';
/** Makes every priority non-negative, so evicting one more Pod never lowers the total priority evicted. */
const PRIORITY_OFFSET = 2_147_483_648;

export interface DefaultPreemptionArgs {
  /** How many candidate nodes to look for before choosing one, as a percentage of the nodes. */
  readonly minCandidateNodesPercentage: number;
  /** How many candidate nodes to look for if `minCandidateNodesPercentage` gives a smaller number. */
  readonly minCandidateNodesAbsolute: number;
}

export const DefaultPreemption = {
  name: 'DefaultPreemption',
  defaultArgs: { minCandidateNodesPercentage: 10, minCandidateNodesAbsolute: 100 },
  create: (args, handle) => ({
    name: 'DefaultPreemption',
    preEnqueue: (pod) =>
      handle.isPreempting(pod.metadata.uid ?? '')
        ? Status.unresolvable('waiting for the preemption for this pod to be finished')
        : undefined,
    async postFilter(pod, nodes, state) {
      const why = notEligible(pod, nodes, handle);
      if (why) return Status.unschedulable(`preemption: ${why}`);
      const { candidates: found, rejections } = await findCandidates(pod, nodes, state, handle, args);
      if (found.length === 0) {
        const error = errorIn(rejections);
        if (error) return Status.error(`preemption: ${error}`);
        rejections.absent = Status.unresolvable(notHelpful);
        const all = handle.nodes().length;
        const message = `0/${all} nodes are available: ${countReasons(rejections, all).join(', ')}.`;
        return { result: { nominatedNodeName: '' }, status: Status.unschedulable(`preemption: ${message}`) };
      }
      const candidates = (await handle.callExtenders?.(pod, found)) ?? found;
      if (candidates instanceof Status) return candidates;
      const best = pickBest(candidates)[0];
      if (!best) return Status.unschedulable('preemption: no candidate node for preemption');
      handle.preempt(pod, best.victims, best.node);
      return { nominatedNodeName: best.node };
    },
    // The plugins that rejected the Pod decide when to retry it. An empty list here would mean
    // "retry on every change", so list one dummy event that never causes a retry.
    eventsToRegister: () => [{ resource: 'Pod', actions: ['Delete'], hint: () => 'QueueSkip' }],
  }),
} satisfies PluginFactory<DefaultPreemptionArgs, AnyPlugin>;

/** The errors that came up on any node, as one message. */
function errorIn({ nodes }: NodeToStatus): string | undefined {
  const failed = [...nodes.values()].filter(({ code }) => code === 'Error');
  const messages = [...new Set(failed.map(({ message }) => message))];
  return messages.length > 1 ? `[${messages.join(', ')}]` : messages[0];
}

const priorityOf = (pod: ReadonlyPod): number => pod.spec.priority ?? 0;

/**
 * Returns the reason why the Pod can't preempt other Pods now, or undefined if it can. For example, the Pod
 * has to wait while the Pods that it preempted earlier are still terminating.
 */
function notEligible(pod: ReadonlyPod, nodes: NodeToStatus, handle: Handle): string | undefined {
  if (pod.spec.preemptionPolicy === 'Never') return 'not eligible due to preemptionPolicy=Never.';
  const nominated = pod.status?.nominatedNodeName ?? '';
  if (nominated === '' || nodes.get(nominated).code === 'UnschedulableAndUnresolvable') return undefined;
  const pods = handle.node(nominated)?.pods ?? [];
  const ending = pods.some((other) => priorityOf(other) < priorityOf(pod) && isPreempted(other));
  return ending ? 'not eligible due to a terminating pod on the nominated node.' : undefined;
}

const isPreempted = ({ metadata, status }: ReadonlyPod): boolean =>
  metadata.deletionTimestamp !== undefined &&
  (status?.conditions ?? []).some(
    ({ type, status, reason }) =>
      type === 'DisruptionTarget' && status === 'True' && reason === 'PreemptionByScheduler',
  );

/**
 * Finds nodes where preemption would make room for the Pod, and stops when it has enough. It deletes no Pods.
 */
export async function findCandidates(
  pod: ReadonlyPod,
  nodes: NodeToStatus,
  state: CycleState,
  handle: Handle,
  args: DefaultPreemptionArgs,
): Promise<{ candidates: Candidate[]; rejections: NodeToStatus }> {
  const potential = handle.nodes().filter(({ name }) => nodes.get(name).code === 'Unschedulable');
  const share = Math.trunc((potential.length * args.minCandidateNodesPercentage) / 100);
  const enough = Math.min(Math.max(share, args.minCandidateNodesAbsolute), potential.length);
  const harmless: Candidate[] = [];
  const violating: Candidate[] = [];
  const rejections = new NodeToStatus();
  // The real kube-scheduler starts at a random node. This loop always starts at the first node.
  for (const node of potential) {
    const candidate = await selectVictims(pod, node.clone(), state.clone(), handle);
    if (candidate instanceof Status) rejections.nodes.set(node.name, candidate);
    else (candidate.budgetViolations === 0 ? harmless : violating).push(candidate);
    if (harmless.length > 0 && harmless.length + violating.length >= enough) break;
  }
  return { candidates: [...harmless, ...violating], rejections };
}

/**
 * Picks the Pods to delete from a node. It removes all lower-priority Pods from a copy of the node, and then
 * puts them back one by one. A Pod becomes a victim if putting it back leaves no room for the new Pod.
 */
async function selectVictims(
  pod: ReadonlyPod,
  node: NodeInfo,
  state: CycleState,
  handle: Handle,
): Promise<Candidate | Status> {
  const potential = node.podInfos.filter((info) => priorityOf(info.pod) < priorityOf(pod));
  if (potential.length === 0) return Status.unresolvable(noVictims);
  let error: Status | undefined;
  const remove = async (info: PodInfo): Promise<void> => {
    node.removePod(info.pod);
    error ??= await handle.runRemovePod(pod, info, node, state);
  };
  for (const info of potential) await remove(info);
  const refusal = error ?? (await handle.runFilters(pod, node, state));
  if (refusal) return refusal;
  potential.sort(byImportance);
  const victims: PodInfo[] = [];
  const reprieve = async (info: PodInfo): Promise<boolean> => {
    node.addPod(info);
    error ??= await handle.runAddPod(pod, info, node, state);
    if (!(await handle.runFilters(pod, node, state))) return true;
    await remove(info);
    victims.push(info);
    return false;
  };
  const { violating, others } = splitByBudget(potential, handle);
  let budgetViolations = 0;
  for (const info of violating) if (!(await reprieve(info))) budgetViolations++;
  for (const info of others) await reprieve(info);
  if (error) return error;
  // The node was rejected earlier, so if all Pods fit now, a Filter plugin has contradicted itself.
  if (victims.length === 0) return Status.error(`expected at least one victim pod on node "${node.name}"`);
  return { node: node.name, victims: victims.sort(byImportance).map((info) => info.pod), budgetViolations };
}

/** Sorts Pods by priority, highest first. For equal priorities, the Pod that started earlier is first. */
function byImportance({ pod: a }: PodInfo, { pod: b }: PodInfo): number {
  if (priorityOf(a) !== priorityOf(b)) return priorityOf(b) - priorityOf(a);
  const [first, second] = [startTime(a), startTime(b)];
  return first === second ? 0 : first < second ? -1 : 1;
}

/** A Pod's start time, as text that sorts by time. A Pod that hasn't started gets `~`, which sorts last. */
const startTime = (pod: ReadonlyPod): string => pod.status?.startTime ?? '~';

type Budget = DeepReadonly<KubeObject> & {
  readonly spec?: { readonly selector?: DeepReadonly<LabelSelector> };
  readonly status?: {
    readonly disruptionsAllowed?: number;
    readonly disruptedPods?: Readonly<Record<string, string>>;
  };
};

/**
 * Splits the Pods into those whose deletion would violate a PodDisruptionBudget, and the others. Pods earlier
 * in the list use up a budget's allowed disruptions first.
 */
function splitByBudget(infos: PodInfo[], handle: Handle): { violating: PodInfo[]; others: PodInfo[] } {
  const all = handle.list('poddisruptionbudgets') as readonly Budget[];
  const budgets = all.map(({ metadata, spec, status }) => ({
    namespace: metadata.namespace,
    selector: labelSelector(spec?.selector),
    disrupted: status?.disruptedPods ?? {},
    allowed: status?.disruptionsAllowed ?? 0,
  }));
  const violating: PodInfo[] = [];
  const others: PodInfo[] = [];
  for (const info of infos) {
    const { labels, namespace, name = '' } = info.pod.metadata;
    let violates = false;
    for (const budget of budgets) {
      const { selector } = budget;
      if (!labels || budget.namespace !== namespace || selector.empty || !selector.matches(labels)) continue;
      if (Object.hasOwn(budget.disrupted, name)) continue;
      if (--budget.allowed < 0) violates = true;
    }
    (violates ? violating : others).push(info);
  }
  return { violating, others };
}

/** The candidates that do the least harm. If several are equally good, kube-scheduler picks any of them. */
export function pickBest(candidates: readonly Candidate[]): readonly Candidate[] {
  let best = candidates;
  const least = (cost: (candidate: Candidate) => number): void => {
    const lowest = Math.min(...best.map(cost));
    best = best.filter((candidate) => cost(candidate) === lowest);
  };
  least(({ budgetViolations }) => budgetViolations);
  least(({ victims: [first] }) => (first ? priorityOf(first) : 0));
  least(({ victims }) => victims.reduce((sum, victim) => sum + priorityOf(victim) + PRIORITY_OFFSET, 0));
  least(({ victims }) => victims.length);
  const latest = best.map(topStart).sort().at(-1);
  return best.filter((candidate) => topStart(candidate) === latest);
}

/** The earliest start time among the top-priority Pods to evict. `victims` lists those Pods first. */
function topStart({ victims }: Candidate): string {
  const [first] = victims;
  const top = victims.filter((victim) => first && priorityOf(victim) === priorityOf(first)).map(startTime);
  return top.sort()[0] ?? '~';
}
