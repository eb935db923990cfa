/** The apps or nodes that a metric counts, on one day and over all days. */
import type { Comparison, DayOutcome } from './comparison.ts';
import { appsInOneZone, nodesInUse, priceOf, type Side, zoneOf } from './figures.ts';

/**
 * Lists the apps or nodes that a metric counts on one day, each with a note (see `MetricMember`). A metric
 * that counts Pods lists the app once per Pod.
 */
export type MemberLister = (
  outcome: DayOutcome,
  comparison: Comparison,
) => (readonly [name: string, note: string])[];

export const appsThatAre =
  (place: 'pending' | 'waiting'): MemberLister =>
  ({ places, unplaced = [] }, { pods }) => {
    const reasons = new Map(unplaced.flatMap((each) => each.pods.map((index) => [index, each.reason])));
    return pods.flatMap(({ app }, index) =>
      places[index] === place ? [[app, reasons.get(index) ?? ''] as const] : [],
    );
  };

export const preemptedApps: MemberLister = ({ preempted = [] }, { pods }) =>
  preempted.map((index) => [pods[index]?.app ?? '', '']);

export const confinedApps: MemberLister = ({ places }, comparison) =>
  appsInOneZone(comparison, places).map((app) => [app, '']);

export const usedNodes: MemberLister = ({ places }, comparison) =>
  nodesInUse(comparison, places).flatMap((index) => {
    const node = comparison.nodes[index];
    if (!node) return [];
    const price = priceOf(node);
    const type = node.metadata.labels?.['node.kubernetes.io/instance-type'];
    const note = [zoneOf(node), type, price !== undefined && `$${price} a day`].filter(Boolean).join(', ');
    return [[node.metadata.name ?? '', note] as const];
  });

/** An app or a node, and on how many days a metric counted it, without and with the reader's rule. */
export interface MetricMember extends Record<Side, number> {
  readonly name: string;
  /** For an app, why the scheduler didn't place its Pods. For a node, its zone, type and price. */
  note: string;
}

/** Lists the apps or nodes behind a metric, with the largest difference between the schedulers first. */
export function listMetricMembers(comparison: Comparison, counter: MemberLister): MetricMember[] {
  const members = new Map<string, MetricMember>();
  for (const side of ['without', 'with'] as const)
    for (const day of comparison.days)
      for (const [name, note] of new Map(counter(day[side], comparison))) {
        const member = members.get(name) ?? { name, note, without: 0, with: 0 };
        // Prefer the note from the reader's scheduler, because that's the one that they can act on.
        if (member[side]++ === 0) member.note = note;
        members.set(name, member);
      }
  const difference = (member: MetricMember): number => Math.abs(member.with - member.without);
  return [...members.values()].sort((a, b) => difference(b) - difference(a) || b.with - a.with);
}
