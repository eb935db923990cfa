import type { TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

/** All four Pods end on one node, and Score put them there: more than one node was feasible each time. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const bound = events.filter((event) => event.kind === 'pod.bound');
  const nodes = [...new Set(bound.map((event) => event.data.node))];
  const choices = events.filter((event) => event.kind === 'nodes.filtered');
  const narrowed = choices.some((event) => event.data.feasible.length < 2);
  return [
    {
      passed: bound.length >= 4,
      words:
        bound.length >= 4
          ? 'All four Pods have a node.'
          : `Only ${bound.length} of the four Pods have a node. Check whether your plugin rules out nodes or throws an error.`,
    },
    {
      passed: nodes.length === 1,
      words: nodes.length === 1 ? `They're all on ${nodes[0]}.` : whyApart(events, nodes.length),
      outcome: `all ${bound.length === 4 ? 'four' : bound.length} Pods go to **${nodes[0]}**.`,
    },
    {
      passed: choices.length > 0 && !narrowed,
      words: narrowed
        ? "At least once, Filter left only one node, so there was nothing to score. Don't rule out nodes; give them a lower score."
        : choices.length > 0
          ? 'The scheduler could choose between nodes each time.'
          : 'The scheduler had no Pod to place.',
    },
  ];
}

/** What the plugin did to the second Pod, when one node had a Pod and the others had none. */
function whyApart(events: readonly TraceEvent[], nodeCount: number): string {
  const spread = `The Pods are on ${nodeCount} different nodes.`;
  const [first] = events.filter((event) => event.kind === 'pod.bound');
  const [, second] = events.filter((event) => event.kind === 'nodes.scored');
  const own = second?.data.plugins.find(({ plugin }) => plugin === 'Gather')?.normalized ?? [];
  const occupied = own[second?.data.nodes.indexOf(first?.data.node ?? '') ?? -1];
  if (!second || occupied === undefined)
    return `${spread} There's no score from Gather. Is it still in the list of plugins, with the name 'Gather'?`;
  if (own.every((score) => score === own[0]))
    return `${spread} Gather gave every node ${own[0]} points, so it made no difference.`;
  if (own.some((score) => score > occupied))
    return `${spread} When ${first?.data.node} had a Pod and the others were empty, Gather gave ${first?.data.node} fewer points than the empty nodes. It should get more.`;
  return `${spread} Gather prefers the right node, but NodeResourcesFit prefers the empty ones and outweighs it. Make Gather's points count for more.`;
}
