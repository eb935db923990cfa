/**
 * Chooses a scheduler comparison's headline metric, and the day (round) that illustrates it best. Each metric
 * has values `with` and `without` the reader's rule, which is their plugin or configuration.
 */

import { type Side, verdictOf } from '@one-pod/simulator/workbench/comparison/figures.ts';
import {
  type HeadlinePhrases,
  isCustomMetric,
  metricOf,
} from '@one-pod/simulator/workbench/comparison/metrics.ts';
import {
  type ComparisonResult,
  isChange,
  type MetricRow,
} from '@one-pod/simulator/workbench/comparison/result.ts';
import { meanChangeOf } from '@one-pod/simulator/workbench/comparison/shift.ts';
import type { Comparison } from '#engine';

export interface Measure extends MetricRow {
  /**
   * Whether the headline counts the days on which all Pods fit. If so, the strip shows marks instead of bars.
   */
  readonly countsDays?: boolean;
}

export const countDaysAllPodsFit = (unplaced: readonly number[]): number =>
  unplaced.filter((pods) => pods === 0).length;

/** Builds the "Pods without a node" metric, which adds up each day's pending and waiting Pods. */
export function buildUnplacedMetric({ days }: Comparison): Measure {
  const on = (side: Side): number[] =>
    days.map(({ [side]: { figures } }) => figures.pending + figures.waiting);
  const sides = { without: on('without'), with: on('with') };
  const verdict = verdictOf(sides.without, sides.with);
  const row: MetricRow = { figure: 'pending', name: 'Pods without a node', verdict, ...sides };
  // Only count days if that shows the change. If one Pod never fits, both sides have 0 days on which all fit.
  const daysAgree =
    (countDaysAllPodsFit(row.with) - countDaysAllPodsFit(row.without)) * meanChangeOf(row) < 0;
  return { ...row, countsDays: daysAgree || !isChange(row) };
}

export const customMetricRows = ({ rows }: ComparisonResult): MetricRow[] =>
  rows.filter((row) => isCustomMetric(row) && row.verdict !== 'not tested');

/** A main metric that changed by more than chance. `lead` has its rank and the phrases that describe it. */
export interface ChangedMetric extends Measure {
  readonly lead: HeadlinePhrases;
}

/** Returns the main metrics that changed by more than chance, with the most important first. */
export const changedRows = (comparison: Comparison, { rows }: ComparisonResult): ChangedMetric[] =>
  [buildUnplacedMetric(comparison), ...rows.filter((row) => !metricOf(row).isUnplaced)]
    .flatMap((row) => {
      const { lead } = metricOf(row);
      return lead && isChange(row) ? { ...row, lead } : [];
    })
    .sort((a, b) => a.lead.rank - b.lead.rank);

export function chooseHeadlineMetric(comparison: Comparison, result: ComparisonResult): Measure {
  const custom = customMetricRows(result);
  const unplaced = buildUnplacedMetric(comparison);
  // If the default scheduler leaves Pods without a node, the headline says whether the rule helps with that.
  const fallback =
    missesTheProblem(unplaced) || mayGain(unplaced)
      ? undefined
      : (result.leading ?? result.rows.find(isChange));
  return custom.find(isChange) ?? custom[0] ?? changedRows(comparison, result)[0] ?? fallback ?? unplaced;
}

/** Whether the default scheduler leaves Pods without a node, and the rule doesn't help. */
export const missesTheProblem = (unplaced: Measure): boolean =>
  !isChange(unplaced) &&
  unplaced.without.some(Boolean) &&
  countDaysAllPodsFit(unplaced.with) <= countDaysAllPodsFit(unplaced.without) &&
  Math.round(meanChangeOf(unplaced)) >= 0;

/** Whether all Pods fit on more days, but not on enough of them to rule out chance. */
export const mayGain = (unplaced: Measure): boolean =>
  !isChange(unplaced) && countDaysAllPodsFit(unplaced.with) > countDaysAllPodsFit(unplaced.without);

/**
 * Returns the day, counted from 1, on which the metric differs most between the two schedulers. If it didn't
 * change overall, returns a day on which they're closest.
 */
export function findBestExampleDay(comparison: Comparison, measure: Measure): number {
  const direction = Math.sign(meanChangeOf(measure));
  const ranks = measure.with.map((after, day) => {
    const before = measure.without[day] ?? 0;
    if (!isChange(measure)) return after === before ? Number(after > 0) : -Math.abs(after - before);
    return measure.countsDays && before > 0 && after > 0 ? 0 : direction * (after - before);
  });
  const best = ranks.flatMap((rank, day) => (rank === Math.max(...ranks) ? day : []));
  // To break ties, prefer a day on which a Pod moved, and then one on which every Pod fits.
  const moved = best.filter((day) => {
    const sides = comparison.days[day];
    return sides?.with.places.some(
      (place, pod) => typeof place === 'number' && place !== sides.without.places[pod],
    );
  });
  const choices = moved.length > 0 ? moved : best;
  const unplaced = buildUnplacedMetric(comparison).with;
  return (choices.find((day) => unplaced[day] === 0) ?? choices[0] ?? 0) + 1;
}
