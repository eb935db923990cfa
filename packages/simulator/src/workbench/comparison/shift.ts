/** Finds where the reader's rule moves Pods: the group of nodes with the largest significant gain or loss. */
import type { Comparison } from './comparison.ts';
import { meanOf, type Series, type Side, verdictOf } from './figures.ts';
import { shortName } from './short-name.ts';

/** Nodes are only grouped by labels with at most this many values. A missing label counts as one value. */
const VALUES_MAX = 6;
const HOSTNAME_LABEL = 'kubernetes.io/hostname';

/** The number of Pods on one group of nodes, on each day. */
export interface NodeGroup extends Readonly<Record<Side, readonly number[]>> {
  /** A short name, such as `disk=ssd`, or `no disk` for the nodes without that label. */
  readonly name: string;
  /** The name to use in a sentence, such as `nodes with disk=ssd`. */
  readonly words: string;
  readonly label: string;
  /** Indexes into the comparison's `nodes`. */
  readonly nodes: readonly number[];
}

export interface Shift extends NodeGroup {
  /** The groups for all values of the same label, including this one. */
  readonly groups: readonly NodeGroup[];
}

export const meanChangeOf = (series: Pick<Series, Side>): number =>
  meanOf(series.with) - meanOf(series.without);

export function findShift(comparison: Pick<Comparison, 'nodes' | 'pods' | 'days'>): Shift | undefined {
  const all = groupNodes(comparison);
  // Several labels often select the same nodes. Keep only the first such group.
  const distinct = [...new Map(all.toReversed().map((group) => [`${group.nodes}`, group])).values()];
  const isLabeled = ({ label, nodes: [node = 0] }: NodeGroup): number =>
    Number(comparison.nodes[node]?.metadata.labels?.[label] !== undefined);
  const total = (counts: readonly number[]): number => counts.reduce((sum, count) => sum + count, 0);
  const gain = (group: NodeGroup): number => total(group.with) - total(group.without);
  // A gain or loss must exceed the change in the number of placed Pods, or no Pod need have moved.
  const placed = (side: Side): number =>
    total(comparison.days.map((day) => day[side].places.filter((place) => typeof place === 'number').length));
  const least = Math.abs(placed('with') - placed('without'));
  const [largest] = distinct
    .filter((group) => Math.abs(gain(group)) > least)
    .filter((group) => ['better', 'worse'].includes(verdictOf(group.without, group.with, distinct.length)))
    .sort(
      (a, b) => Math.abs(gain(b)) - Math.abs(gain(a)) || isLabeled(b) - isLabeled(a) || gain(b) - gain(a),
    );
  return largest && { ...largest, groups: all.filter(({ label }) => label === largest.label) };
}

/** Groups the nodes by the values of each label. The labels with the fewest values come first. */
function groupNodes({ nodes, pods, days }: Pick<Comparison, 'nodes' | 'pods' | 'days'>): NodeGroup[] {
  const podsByNode = (side: Side): number[][] =>
    days.map((day) => {
      const counts = nodes.map(() => 0);
      for (const [pod, node] of day[side].places.entries())
        if (typeof node === 'number' && !pods[pod]?.isFixed) counts[node] = (counts[node] ?? 0) + 1;
      return counts;
    });
  const counts = { without: podsByNode('without'), with: podsByNode('with') };
  const columns = [...new Set(nodes.flatMap(({ metadata }) => Object.keys(metadata.labels ?? {})))]
    .map((label) => {
      const values = nodes.map(({ metadata }) => metadata.labels?.[label]);
      return { label, values, distinct: [...new Set(values)] };
    })
    .filter(({ distinct }) => distinct.length > 1 && distinct.length <= VALUES_MAX)
    .sort((a, b) => a.distinct.length - b.distinct.length);
  return columns.flatMap(({ label, values, distinct }) => {
    // A cloud may repeat a label, such as the zone, under its own prefix. That doesn't make the short name
    // ambiguous.
    const others = columns.filter((other) => `${other.values}` !== `${values}`).map((other) => other.label);
    return distinct.map((value) => {
      const members = values.flatMap((each, node) => (each === value ? node : []));
      const on = (side: Side): number[] =>
        counts[side].map((day) => members.reduce((sum, node) => sum + (day[node] ?? 0), 0));
      const names = namesOf(label === HOSTNAME_LABEL ? undefined : shortName(label, others), value);
      return { ...names, label, nodes: members, without: on('without'), with: on('with') };
    });
  });
}

function namesOf(label: string | undefined, value: string | undefined): Pick<NodeGroup, 'name' | 'words'> {
  if (!label) return { name: `${value}`, words: `${value}` };
  if (value === undefined) return { name: `no ${label}`, words: `nodes without the label ${label}` };
  const name = value ? `${label}=${value}` : label;
  return { name, words: `nodes with ${name}` };
}
