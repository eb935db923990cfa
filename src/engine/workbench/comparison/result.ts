/**
 * Analyzes a scheduler comparison. The headline, the notes and the table all use this result, so they agree.
 */
import type { Comparison, UntestedField } from './comparison.ts';
import { placesFewer, type Series, type Side, seriesOf, verdictOf } from './figures.ts';
import { type Harm, harmsOf } from './harms.ts';
import { appsThatAre, type Member, membersOf } from './members.ts';
import { isOwn, isSearched, isShift, type MetricKey, metricOf } from './metrics.ts';
import { moreFiguresOf, relativeChangeOf } from './more-figures.ts';
import { changeOf, type Shift, shiftOf } from './shift.ts';

export interface Row extends Pick<Series, 'name' | Side> {
  readonly figure: MetricKey;
  /** The rule's effect on the metric. It's `rises` or `falls` if we can't tell which direction is better. */
  readonly verdict: Series['verdict'] | 'rises' | 'falls' | 'not tested';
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
  readonly rows: readonly Row[];
  /**
   * The most relevant row that rises or falls: a custom metric, preempted Pods, or else the largest change.
   */
  readonly leading: Row | undefined;
  readonly shift: Shift | undefined;
  readonly untested: readonly UntestedField[];
  /** Of the apps that lack a node with the rule, the one that the rule hurts most. */
  readonly unfit: Member | undefined;
  readonly harms: readonly Harm[];
}

export const isChange = ({ verdict }: Row): boolean =>
  ['better', 'worse', 'rises', 'falls'].includes(verdict);

export function resultOf(comparison: Comparison): ComparisonResult {
  const { days, untested = [] } = comparison;
  const hasFailed = days.at(-1)?.with.error !== undefined;
  const hasMovedPods = days.some((day) =>
    day.with.places.some((place, pod) => place !== day.without.places[pod]),
  );
  const hasFewer = placesFewer(days);
  const gaps = untested.filter(({ figure }) => figure === undefined);
  // A rule that lacks a field tends to fail, reject every node or treat all alike, so those results mean
  // nothing. If it reads the status of Pods that never started, no result can be trusted.
  const isUntested =
    gaps.some(({ cause }) => cause === 'unstarted') ||
    (gaps.length > 0 && (hasFailed || !hasMovedPods || hasFewer));
  const series = seriesOf(comparison);
  if (isUntested || hasFailed) {
    const rows = series.map((row): Row => ({ ...row, verdict: 'not tested' }));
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
  const harms = hasMovedPods ? harmsOf(comparison) : [];
  const table = series.map((row): Row => {
    if (harms.some(({ figures }) => figures.includes(row.figure))) return { ...row, hasHarm: true };
    if (!isOwn(row)) return row;
    return withNeutralVerdict({
      ...row,
      verdict: lacksFields(row.name) ? 'not tested' : verdictOf(row.without, row.with),
    });
  });
  const shift = hasMovedPods ? shiftOf(comparison) : undefined;
  const searchedRows = [
    ...(shift ? [{ figure: 'shift' as const, name: `Pods on ${shift.name}`, ...sidesOf(shift) }] : []),
    ...(hasMovedPods ? moreFiguresOf(comparison) : []),
  ].map((row) =>
    withNeutralVerdict({
      ...row,
      verdict: hasFewer && !isShift(row) && changeOf(row) < 0 ? 'fewer Pods' : 'better',
    }),
  );
  const rows = [...table, ...preemptionRows(comparison), ...searchedRows];
  // For a shift between groups of nodes, use the group with the largest relative change.
  const sizeOf = (row: Row): number =>
    Math.max(...(isShift(row) ? (shift?.groups ?? []) : [row]).map(relativeChangeOf));
  const moving = rows.filter(({ verdict }) => verdict === 'rises' || verdict === 'falls');
  const [unfit] = membersOf(comparison, appsThatAre('pending'))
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

const withNeutralVerdict = (row: Row): Row =>
  !metricOf(row).judged && (row.verdict === 'better' || row.verdict === 'worse')
    ? { ...row, verdict: changeOf(row) > 0 ? 'rises' : 'falls' }
    : row;

function preemptionRows({ days }: Comparison): Row[] {
  const on = (side: Side): number[] => days.map((day) => day[side].preempted?.length ?? 0);
  const [before, after] = [on('without'), on('with')];
  if (![...before, ...after].some(Boolean)) return [];
  const verdict = verdictOf(before, after);
  return [
    withNeutralVerdict({
      figure: 'preempted',
      name: 'preempted Pods',
      without: before,
      with: after,
      verdict,
    }),
  ];
}
