/**
 * Prefers nodes where the Pod would even out CPU and memory requests, for example to 40% of each.
 * Scores go from 50 (a much worse balance) through 75 (no change) to 100 (a much better balance).
 * The plugin skips Pods that don't request anything.
 * Source: plugins/noderesources/balanced_allocation.go, 1.36.4.
 */
import {
  type AnyPlugin,
  type NodeInfo,
  type PluginFactory,
  podRequests,
  resourcesFragment,
  resourceUse,
  Status,
} from '#engine';

export interface NodeResourcesBalancedAllocationArgs {
  readonly resources: readonly { readonly name: string; readonly weight: number }[];
}

const stateKey = 'PreScoreNodeResourcesBalancedAllocation';

export const NodeResourcesBalancedAllocation = {
  name: 'NodeResourcesBalancedAllocation',
  defaultArgs: {
    resources: [
      { name: 'cpu', weight: 1 },
      { name: 'memory', weight: 1 },
    ],
  },
  create({ resources }) {
    const names = resources.map(({ name }) => name);
    return {
      name: 'NodeResourcesBalancedAllocation',
      preScore(pod, _nodes, state) {
        const all = podRequests(pod);
        const requests = names.map((name) => all.get(name) ?? 0);
        if (requests.every((request) => request === 0)) return Status.skip();
        state.write(stateKey, requests);
        return undefined;
      },
      signPod: (pod) => [resourcesFragment(pod)],
      score: (_pod, node, state) => score(node, names, state.read<number[]>(stateKey) ?? []),
    };
  },
} satisfies PluginFactory<NodeResourcesBalancedAllocationArgs, AnyPlugin>;

function score(node: NodeInfo, names: readonly string[], requests: readonly number[]): number {
  const before: number[] = [];
  const after: number[] = [];
  for (const [index, name] of names.entries()) {
    const request = requests[index] ?? 0;
    const { allocatable, requested } = resourceUse(node, name, request, node.requested);
    if (allocatable === 0) continue;
    before.push(Math.min((requested - request) / allocatable, 1));
    after.push(Math.min(requested / allocatable, 1));
  }
  return Math.trunc(75 + (balance(after) - balance(before)) / 2);
}

/** Scores how evenly the resources are used. Equal fractions score 100, and `[0, 1]` scores 50. */
function balance(fractions: readonly number[]): number {
  let deviation = 0;
  const [first = 0, second = 0] = fractions;
  if (fractions.length === 2) deviation = Math.abs((first - second) / 2);
  else if (fractions.length > 2) {
    const mean = fractions.reduce((sum, fraction) => sum + fraction, 0) / fractions.length;
    const squares = fractions.reduce((sum, fraction) => sum + (fraction - mean) * (fraction - mean), 0);
    deviation = Math.sqrt(squares / fractions.length);
  }
  return Math.trunc((1 - deviation) * 100);
}
