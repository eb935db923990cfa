/** Chooses the one metric that a comparison's headline and its strip of days are about, and the day that shows it best. */
import type { Comparison } from '#engine';
import { type Side, verdictOf } from '../../../../engine/workbench/comparison/figures.ts';
import { isOwn, type Lead, metricOf } from '../../../../engine/workbench/comparison/metrics.ts';
import { type ComparisonResult, isChange, type Row } from '../../../../engine/workbench/comparison/result.ts';
import { changeOf } from '../../../../engine/workbench/comparison/shift.ts';

export interface Measure extends Row {
  /** The headline counts the days on which all Pods fit, so the strip has marks instead of bars. */
  readonly countsDays?: boolean;
}

export const fittingDays = (unplaced: readonly number[]): number =>
  unplaced.filter((pods) => pods === 0).length;

/** The Pods that don't fit, together with those that are held back. */
export function unplacedOf({ days }: Comparison): Measure {
  const on = (side: Side): number[] =>
    days.map(({ [side]: { figures } }) => figures.pending + figures.waiting);
  const sides = { without: on('without'), with: on('with') };
  const verdict = verdictOf(sides.without, sides.with);
  const row: Row = { figure: 'pending', name: 'Pods without a node', verdict, ...sides };
  // If some Pod never fits, the number of good days hides the change.
  const daysAgree = (fittingDays(row.with) - fittingDays(row.without)) * changeOf(row) < 0;
  return { ...row, countsDays: daysAgree || !isChange(row) };
}

export const ownRows = ({ rows }: ComparisonResult): Row[] =>
  rows.filter((row) => isOwn(row) && row.verdict !== 'not tested');

/** A main metric that changed by more than chance, with its words. */
export interface Change extends Measure {
  readonly lead: Lead;
}

/** The most important come first. */
export const changedRows = (comparison: Comparison, { rows }: ComparisonResult): Change[] =>
  [unplacedOf(comparison), ...rows.filter((row) => !metricOf(row).isUnplaced)]
    .flatMap((row) => {
      const { lead } = metricOf(row);
      return lead && isChange(row) ? { ...row, lead } : [];
    })
    .sort((a, b) => a.lead.rank - b.lead.rank);

export function measureOf(comparison: Comparison, result: ComparisonResult): Measure {
  const own = ownRows(result);
  return own.find(isChange) ?? own[0] ?? changedRows(comparison, result)[0] ?? unplacedOf(comparison);
}

/** The day with the biggest difference, counted from 1. If the metric didn't change, it's a day that ends alike on both sides. */
export function tellingDay(comparison: Comparison, measure: Measure): number {
  const direction = Math.sign(changeOf(measure));
  const ranks = measure.with.map((after, day) => {
    const before = measure.without[day] ?? 0;
    if (!isChange(measure)) return after === before ? Number(after > 0) : -Math.abs(after - before);
    return measure.countsDays && before > 0 && after > 0 ? 0 : direction * (after - before);
  });
  const best = ranks.flatMap((rank, day) => (rank === Math.max(...ranks) ? day : []));
  // Among equals, the two charts should differ, and a day on which every Pod fits distracts least.
  const moved = best.filter((day) => {
    const sides = comparison.days[day];
    return sides?.with.places.some(
      (place, pod) => typeof place === 'number' && place !== sides.without.places[pod],
    );
  });
  const choices = moved.length > 0 ? moved : best;
  const unplaced = unplacedOf(comparison).with;
  return (choices.find((day) => unplaced[day] === 0) ?? choices[0] ?? 0) + 1;
}
