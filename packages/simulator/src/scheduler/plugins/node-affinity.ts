/**
 * Only allows nodes that match the Pod's nodeSelector and required node affinity. Among those, it prefers
 * nodes that match the preferred terms, and adds up their weights.
 * Source: plugins/nodeaffinity, 1.36.4.
 */
import {
  type AnyPlugin,
  type DeepReadonly,
  defaultNormalizeScore,
  matchesNodeSelector,
  matchesNodeSelectorTerm,
  matchesRequiredNodeAffinity,
  type Node,
  type NodeAffinity as NodeAffinityTerms,
  NodeInfo,
  type NodeSelectorTerm,
  nodeAffinityFragments,
  type PluginFactory,
  type PreFilterResult,
  preferredNodeAffinityError,
  type ReadonlyPod,
  Status,
} from '#engine';

const reason = "node(s) didn't match Pod's node affinity/selector";
const reasonEnforced = "node(s) didn't match scheduler-enforced node affinity";
const reasonConflict = 'pod affinity terms conflict';

export interface NodeAffinityArgs {
  /** Node affinity that's added to every Pod's own. */
  readonly addedAffinity?: NodeAffinityTerms;
}

export const NodeAffinity = {
  name: 'NodeAffinity',
  defaultArgs: {},
  create({ addedAffinity }) {
    const enforced = addedAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
    const addedPreferred = addedAffinity?.preferredDuringSchedulingIgnoredDuringExecution;
    return {
      name: 'NodeAffinity',
      preFilter(pod) {
        const required = pod.spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
        if (!required && !enforced && !pod.spec.nodeSelector) return Status.skip();
        return narrow(required?.nodeSelectorTerms ?? []);
      },
      filter(pod, node) {
        if (enforced && !matchesNodeSelector(enforced, node)) return Status.unresolvable(reasonEnforced);
        return matchesRequiredNodeAffinity(pod, node) ? undefined : Status.unresolvable(reason);
      },
      preScore: (pod) =>
        pod.spec.affinity?.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution || addedPreferred
          ? checkPreferred(pod)
          : Status.skip(),
      score(pod, node) {
        let sum = 0;
        const preferred =
          pod.spec.affinity?.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
        for (const { preference, weight } of [...(addedPreferred ?? []), ...preferred]) {
          if (matchesNodeSelectorTerm(preference, node)) sum += weight;
        }
        // Check the terms here too, because a profile may have switched off PreScore.
        return checkPreferred(pod) ?? sum;
      },
      normalizeScore: (scores) => defaultNormalizeScore(scores),
      signPod: nodeAffinityFragments,
      eventsToRegister: () => [
        {
          resource: 'Node',
          actions: ['Add', 'UpdateNodeLabel'],
          hint: (pod, before, after) => {
            const [was, is] = [before, after].map((node) => node && new NodeInfo(node as DeepReadonly<Node>));
            if (!is || (enforced && !matchesNodeSelector(enforced, is))) return 'QueueSkip';
            const helps =
              matchesRequiredNodeAffinity(pod, is) && !(was && matchesRequiredNodeAffinity(pod, was));
            return helps ? 'Queue' : 'QueueSkip';
          },
        },
      ],
    };
  },
} satisfies PluginFactory<NodeAffinityArgs, AnyPlugin>;

/**
 * Returns an Error status if a preferred term can't be parsed. The cycle fails, and the Pod stays Pending.
 */
function checkPreferred(pod: ReadonlyPod): Status | undefined {
  const error = preferredNodeAffinityError(pod);
  return error ? Status.error(error) : undefined;
}

/**
 * If every nodeSelectorTerm names its nodes, as in a DaemonSet's Pods, returns those names.
 * No other node needs checking.
 */
function narrow(terms: readonly DeepReadonly<NodeSelectorTerm>[]): Status | PreFilterResult | undefined {
  if (terms.length === 0) return undefined;
  const nodeNames = new Set<string>();
  for (const { matchFields = [] } of terms) {
    const named = matchFields.filter(({ key, operator }) => key === 'metadata.name' && operator === 'In');
    if (named.length === 0) return undefined;
    const [first, ...rest] = named.map(({ values = [] }) => values);
    for (const name of first ?? []) if (rest.every((values) => values.includes(name))) nodeNames.add(name);
  }
  return nodeNames.size === 0 ? Status.unresolvable(reasonConflict) : { nodeNames };
}
