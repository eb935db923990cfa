/**
 * What a busy day costs: the prices of the nodes in use, plus fines. A Pod without a node costs more than its node and its
 * app's fine together, so refusing a Pod only pays if that makes room for others.
 */
import type { Comparison, DayOutcome } from '#engine';
import {
  appsInOneZone,
  meanOf,
  nodesInUse,
  priceOf,
  type Side,
  zoneOf,
} from '../../engine/workbench/comparison/figures.ts';

export interface Bill {
  /** The prices of the nodes in use. */
  readonly nodes: number;
  /** The fines for Pods without a node, pending or held back. */
  readonly pods: number;
  /** The fines for apps with two or more placed Pods, all in one zone. */
  readonly zones: number;
}

/** Both are multiples of the most expensive node's price. */
const POD_FINE = 2;
const ZONE_FINE = 0.5;

type Cluster = Pick<Comparison, 'nodes' | 'pods'>;

export function billOf(cluster: Cluster, reported: DayOutcome['places']): Bill {
  const { nodes, pods } = cluster;
  // A participant's program can report any place, or none.
  const places = pods.map((_, pod) => {
    const place = reported[pod];
    return typeof place === 'number' && nodes[place] ? place : 'pending';
  });
  const prices = nodes.map((node) => Math.max(0, priceOf(node) ?? 1));
  // If every node is free, a fine still has to cost something.
  const highestPrice = Math.max(...prices) || 1;
  const used = nodesInUse(cluster, places);
  const unplaced = places.filter((place) => place === 'pending');
  const hasTwoZones = new Set(nodes.map(zoneOf).filter(Boolean)).size > 1;
  return {
    nodes: prices.reduce((sum, price, node) => sum + (used.includes(node) ? price : 0), 0),
    pods: POD_FINE * highestPrice * unplaced.length,
    zones: hasTwoZones ? ZONE_FINE * highestPrice * appsInOneZone(cluster, places).length : 0,
  };
}

const combined = (bills: readonly Bill[], combine: (amounts: number[]) => number): Bill => ({
  nodes: combine(bills.map(({ nodes }) => nodes)),
  pods: combine(bills.map(({ pods }) => pods)),
  zones: combine(bills.map(({ zones }) => zones)),
});

/** A scheduler's score in the workshop's contest. */
export function meanBillOf(comparison: Cluster & Pick<Comparison, 'days'>, side: Side): Bill {
  const bills = comparison.days.map((day) => billOf(comparison, day[side].places));
  return combined(bills, meanOf);
}

export const sumOfBills = (bills: readonly Bill[]): Bill =>
  combined(bills, (amounts) => amounts.reduce((sum, amount) => sum + amount, 0));

/** Rounded to cents, so that bills that look the same are a tie. */
export const totalOf = ({ nodes, pods, zones }: Bill): number => Number((nodes + pods + zones).toFixed(2));

/** The verdict on a plugin that got all its bills. */
export function verdictOnBills(bills: readonly Bill[]): string {
  const { pods, zones } = sumOfBills(bills);
  if (pods + zones === 0) return 'It pays no fines.';
  return `Its largest fine is for ${pods >= zones ? 'Pods without a node' : 'apps in one zone'}.`;
}

/** A plugin may have failed on its author's computer, and still get bills from the instructor. Those then decide. */
export const rankedVerdict = (sent: string, bills: readonly Bill[]): string =>
  /^Error:|no bill|hasn’t run/.test(sent) ? verdictOnBills(bills) : sent;
