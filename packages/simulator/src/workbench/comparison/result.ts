/**
 * Analyzes a scheduler comparison. The headline, the notes and the table all use this result, so they agree.
 */
import type { Comparison, UntestedField } from './comparison.ts';
import { buildSeries, directionOf, placesFewerPods, type Series, type Side } from './figures.ts';
import { findHarms, type Harm } from './harms.ts';
import { appsThatAre, listMetricMembers, type MetricMember } from './members.ts';
import { isCustomMetric, isSearched, isShift, type MetricKey } from './metrics.ts';
import { findExtraMetrics, relativeChangeOf } from './more-figures.ts';
import { findShift, meanChangeOf, type Shift } from './shift.ts';

export interface MetricRow extends Pick<Series, 'name' | Side> {
  readonly figure: MetricKey;
  /** The rule's effect on the metric. It's `rises` or `falls` if we can't tell which direction is better. */
  readonly verdict: Series['verdict'] | 'not tested';
  /** Whether the metric counts one of the result's `harms`, even if its change isn't significant. */
  readonly hasHarm?: boolean;
}

export interface ComparisonResult {
  /**
   * The overall result. `untested`: the rule needs missing fields. `failed`: a plugin failed. `chance`: no
   * change is significant. `unmoved`: both schedulers put every Pod in the same place.
   */
  readonly outcome: 'untested' | 'failed' | 'changed' | 'chance' | 'unmoved';
  readonly hasMovedPods: boolean;
  readonly rows: readonly MetricRow[];
  /**
   * The most relevant row that rises or falls: a custom metric, preempted Pods, or else the largest change.
   */
  readonly leading: MetricRow | undefined;
  readonly shift: Shift | undefined;
  readonly untested: readonly UntestedField[];
  /** Of the apps that lack a node with the rule, the one that the rule hurts most. */
  readonly unfit: MetricMember | undefined;
  readonly harms: readonly Harm[];
}

export const isChange = ({ verdict }: MetricRow): boolean =>
  ['better', 'worse', 'rises', 'falls'].includes(verdict);

export function analyzeComparison(comparison: Comparison): ComparisonResult {
  const { days, untested = [] } = comparison;
  const hasFailed = days.at(-1)?.with.error !== undefined;
  const hasMovedPods = days.some((day) =>
    day.with.places.some((place, pod) => place !== day.without.places[pod]),
  );
  const hasFewer = placesFewerPods(days);
  const gaps = untested.filter(({ figure }) => figure === undefined);
  // A rule that lacks a field tends to fail, reject every node or treat all alike, so those results mean
  // nothing. If it reads the status of Pods that never started, no result can be trusted.
  const isUntested =
    gaps.some(({ cause }) => cause === 'unstarted') ||
    (gaps.length > 0 && (hasFailed || !hasMovedPods || hasFewer));
  const series = buildSeries(comparison);
  if (isUntested || hasFailed) {
    const rows = series.map((row): MetricRow => ({ ...row, verdict: 'not tested' }));
    const outcome = isUntested ? 'untested' : 'failed';
    return {
      outcome,
      hasMovedPods,
      rows,
      untested,
      leading: undefined,
      shift: undefined,
      unfit: undefined,
      harms: [],
    };
  }
  const lacksFields = (name: string): boolean => untested.some(({ figure }) => figure === name);
  const harms = hasMovedPods ? findHarms(comparison) : [];
  const table = series.map((row): MetricRow => {
    if (harms.some(({ figures }) => figures.includes(row.figure))) return { ...row, hasHarm: true };
    return isCustomMetric(row) && lacksFields(row.name) ? { ...row, verdict: 'not tested' } : row;
  });
  const shift = hasMovedPods ? findShift(comparison) : undefined;
  const searchedRows = [
    ...(shift ? [{ figure: 'shift' as const, name: `Pods on ${shift.name}`, ...sidesOf(shift) }] : []),
    ...(hasMovedPods ? findExtraMetrics(comparison) : []),
  ].map((row): MetricRow => {
    if (meanChangeOf(row) > 0) return { ...row, verdict: 'rises' };
    return { ...row, verdict: hasFewer && !isShift(row) && meanChangeOf(row) < 0 ? 'fewer Pods' : 'falls' };
  });
  const rows = [...table, ...preemptionRows(comparison), ...searchedRows];
  // For a shift between groups of nodes, use the group with the largest relative change.
  const sizeOf = (row: MetricRow): number =>
    Math.max(...(isShift(row) ? (shift?.groups ?? []) : [row]).map(relativeChangeOf));
  const moving = rows.filter(({ verdict }) => verdict === 'rises' || verdict === 'falls');
  const [unfit] = listMetricMembers(comparison, appsThatAre('pending'))
    .filter((app) => app.with > 0)
    .sort((a, b) => b.with - b.without - (a.with - a.without));
  return {
    outcome:
      hasFewer || rows.some(isChange)
        ? 'changed'
        : hasMovedPods || comparison.changesPreemption
          ? 'chance'
          : 'unmoved',
    hasMovedPods,
    rows,
    leading: moving.find((row) => !isSearched(row)) ?? moving.sort((a, b) => sizeOf(b) - sizeOf(a))[0],
    shift,
    untested,
    unfit,
    harms,
  };
}

const sidesOf = (series: Pick<Series, Side>): Pick<Series, Side> => ({
  without: series.without,
  with: series.with,
});

function preemptionRows({ days }: Comparison): MetricRow[] {
  const on = (side: Side): number[] => days.map((day) => day[side].preempted?.length ?? 0);
  const [before, after] = [on('without'), on('with')];
  if (![...before, ...after].some(Boolean)) return [];
  const verdict = directionOf(before, after);
  return [{ figure: 'preempted', name: 'preempted Pods', without: before, with: after, verdict }];
}
