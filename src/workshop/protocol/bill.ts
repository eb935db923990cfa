/**
 * Computes the contest's score, called a bill: the prices of the nodes in use on a busy day, plus fines. The
 * fine for an unplaced Pod is more than any node plus the single-zone fine, so refusing a Pod only pays if
 * that makes room for others.
 */

import {
  appsInOneZone,
  meanOf,
  nodesInUse,
  priceOf,
  type Side,
  zoneOf,
} from '@one-pod/simulator/workbench/comparison/figures.ts';
import type { Comparison, DayOutcome } from '#engine';

export interface Bill {
  /** The prices of the nodes in use. */
  readonly nodes: number;
  /** The fines for Pods without a node, pending or held back. */
  readonly pods: number;
  /** The fines for apps with two or more placed Pods, all in one zone. */
  readonly zones: number;
}

/** The fines for an unplaced Pod and for a single-zone app, as multiples of the highest node price. */
const POD_FINE = 2;
const ZONE_FINE = 0.5;

type Cluster = Pick<Comparison, 'nodes' | 'pods'>;

export function computeBill(cluster: Cluster, reported: DayOutcome['places']): Bill {
  const { nodes, pods } = cluster;
  // A participant's program can report anything, so treat an invalid node index as pending.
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

const combineBills = (bills: readonly Bill[], combine: (amounts: number[]) => number): Bill => ({
  nodes: combine(bills.map(({ nodes }) => nodes)),
  pods: combine(bills.map(({ pods }) => pods)),
  zones: combine(bills.map(({ zones }) => zones)),
});

/** Computes the mean bill over all days, which is a scheduler's contest score on one cluster. */
export function computeMeanBill(comparison: Cluster & Pick<Comparison, 'days'>, side: Side): Bill {
  const bills = comparison.days.map((day) => computeBill(comparison, day[side].places));
  return combineBills(bills, meanOf);
}

export const sumOfBills = (bills: readonly Bill[]): Bill =>
  combineBills(bills, (amounts) => amounts.reduce((sum, amount) => sum + amount, 0));

/** Returns a bill's total, rounded to cents so that bills that look the same are a tie. */
export const totalOf = ({ nodes, pods, zones }: Bill): number => Number((nodes + pods + zones).toFixed(2));

/** Describes the largest kind of fine in a plugin's bills, or says that it pays none. */
export function describeFines(bills: readonly Bill[]): string {
  const { pods, zones } = sumOfBills(bills);
  if (pods + zones === 0) return 'It pays no fines.';
  return `Its largest fine is for ${pods >= zones ? 'Pods without a node' : 'apps in one zone'}.`;
}
