/** What a comparison found. The headline, the sentences below it and the table all come from this, so they agree. */
import type { Comparison, UntestedField } from './comparison.ts';
import { placesFewer, type Series, type Side, seriesOf, verdictOf } from './figures.ts';
import { type Harm, harmsOf } from './harms.ts';
import { appsThatAre, type Member, membersOf } from './members.ts';
import { isOwn, isSearched, isShift, type MetricKey, metricOf } from './metrics.ts';
import { moreFiguresOf, relativeChangeOf } from './more-figures.ts';
import { changeOf, type Shift, shiftOf } from './shift.ts';

export interface Row extends Pick<Series, 'name' | Side> {
  readonly figure: MetricKey;
  /** If we can't tell whether more is better, a figure only rises or falls. */
  readonly verdict: Series['verdict'] | 'rises' | 'falls' | 'not tested';
  /** It counts one of the result's `harms`, whatever its verdict. */
  readonly hasHarm?: boolean;
}

export interface ComparisonResult {
  /** `untested`: the days say nothing about the rule. `unmoved`: both sides put every Pod in the same place. */
  readonly outcome: 'untested' | 'failed' | 'changed' | 'chance' | 'unmoved';
  readonly hasMovedPods: boolean;
  readonly rows: readonly Row[];
  /** The most telling row that rises or falls: the reader's own, preempted Pods, or else the largest change. */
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
  // Without a field, a rule often refuses every node, or treats all alike. With a wrong status, it can do anything.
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
  const isBlind = (name: string): boolean => untested.some(({ figure }) => figure === name);
  const harms = hasMovedPods ? harmsOf(comparison) : [];
  const table = series.map((row): Row => {
    if (harms.some(({ figures }) => figures.includes(row.figure))) return { ...row, hasHarm: true };
    if (!isOwn(row)) return row;
    return neutral({ ...row, verdict: isBlind(row.name) ? 'not tested' : verdictOf(row.without, row.with) });
  });
  const shift = hasMovedPods ? shiftOf(comparison) : undefined;
  const found = [
    ...(shift ? [{ figure: 'shift' as const, name: `Pods on ${shift.name}`, ...sidesOf(shift) }] : []),
    ...(hasMovedPods ? moreFiguresOf(comparison) : []),
  ].map((row) =>
    neutral({
      ...row,
      verdict: hasFewer && !isShift(row) && changeOf(row) < 0 ? 'fewer Pods' : 'better',
    }),
  );
  const rows = [...table, ...preemptions(comparison), ...found];
  // One group's gain is another's loss, and the smaller group shows better how much has moved.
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

const neutral = (row: Row): Row =>
  !metricOf(row).judged && (row.verdict === 'better' || row.verdict === 'worse')
    ? { ...row, verdict: changeOf(row) > 0 ? 'rises' : 'falls' }
    : row;

function preemptions({ days }: Comparison): Row[] {
  const on = (side: Side): number[] => days.map((day) => day[side].preempted?.length ?? 0);
  const [before, after] = [on('without'), on('with')];
  if (![...before, ...after].some(Boolean)) return [];
  const verdict = verdictOf(before, after);
  return [neutral({ figure: 'preempted', name: 'preempted Pods', without: before, with: after, verdict })];
}
