/** The Pods, apps or nodes behind a figure, and on how many days each one counted. */
import type { Comparison, DayOutcome } from './comparison.ts';
import { appsInOneZone, nodesInUse, priceOf, type Series, type Side, zoneOf } from './figures.ts';

type Counted = Exclude<Series['figure'], 'own'> | 'preempted';

export interface Member extends Record<Side, number> {
  readonly name: string;
  /** For an app's Pods, the scheduler's reason. For a node, its zone, type and price. */
  note: string;
}

/** The largest differences come first. Pods are listed by app, because replicas are alike. */
export function membersOf(comparison: Comparison, figure: Counted): Member[] {
  const members = new Map<string, Member>();
  for (const side of ['without', 'with'] as const)
    for (const day of comparison.days)
      for (const [name, note] of new Map(countedOn(day[side], comparison, figure))) {
        const member = members.get(name) ?? { name, note, without: 0, with: 0 };
        // The reason on the reader's side is the one that they can do something about.
        if (member[side]++ === 0) member.note = note;
        members.set(name, member);
      }
  const difference = (member: Member): number => Math.abs(member.with - member.without);
  return [...members.values()].sort((a, b) => difference(b) - difference(a) || b.with - a.with);
}

function countedOn(
  { places, unplaced = [], preempted = [] }: DayOutcome,
  comparison: Comparison,
  figure: Counted,
): (readonly [name: string, note: string])[] {
  const { nodes, pods } = comparison;
  if (figure === 'preempted') return preempted.map((index) => [pods[index]?.app ?? '', '']);
  if (figure === 'zones') return appsInOneZone(comparison, places).map((app) => [app, '']);
  if (figure === 'nodes' || figure === 'cost')
    return nodesInUse(comparison, places).flatMap((index) => {
      const node = nodes[index];
      if (!node) return [];
      const price = priceOf(node);
      const type = node.metadata.labels?.['node.kubernetes.io/instance-type'];
      const note = [zoneOf(node), type, price !== undefined && `$${price}`].filter(Boolean).join(', ');
      return [[node.metadata.name ?? '', note] as const];
    });
  const reasons = new Map(unplaced.flatMap((each) => each.pods.map((index) => [index, each.reason])));
  return pods.flatMap(({ app }, index) =>
    places[index] === figure ? [[app, reasons.get(index) ?? ''] as const] : [],
  );
}
