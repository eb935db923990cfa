/** Lays out a scheduler comparison's table of metrics, and picks the rows that fit. */
import {
  isCustomMetric,
  isSearched,
  isShift,
  metricOf,
} from '@one-pod/simulator/workbench/comparison/metrics.ts';
import type { MetricRow } from '@one-pod/simulator/workbench/comparison/result.ts';
import { WIDE } from '../../../close-up.ts';
import { LINE_HEIGHT, widthOf, wrapText } from '../../../kit/text.tsx';
import type { DayFacts } from './facts.ts';

export const ROW_HEIGHT = 20;
/** The table's normal height. It doesn't shrink with fewer rows, so the nodes above keep their size. */
const ROWS_HEIGHT = 5 * ROW_HEIGHT;
/** The table's maximum height. It only grows beyond `ROWS_HEIGHT` to fit metrics that may have got worse. */
const HEIGHT_MAX = 7 * ROW_HEIGHT;
const LINES_MAX = 3;
/** The total horizontal padding around a metric's name in its button. */
export const PADDING = 8;

export interface PlacedRow {
  readonly row: MetricRow;
  /** An index into the day's `series`. */
  readonly index: number;
  readonly lines: number;
  readonly middle: number;
  readonly height: number;
}

export interface FigureLayout {
  readonly rows: readonly PlacedRow[];
  /** The widths of the name column (`label`) and of each scheduler's average (`mean`). */
  readonly label: number;
  readonly mean: number;
  readonly height: number;
}

const mayBeWorse = (row: MetricRow): boolean =>
  row.hasHarm || row.verdict === 'worse' || (metricOf(row).suspect?.includes(row.verdict) ?? false);

/** A comparator that puts the reader's custom metrics first. */
export const compareCustomFirst = (a: Pick<MetricRow, 'figure'>, b: Pick<MetricRow, 'figure'>): number =>
  Number(isCustomMetric(b)) - Number(isCustomMetric(a));

export function layOutFigures(
  { series, leading }: Pick<DayFacts, 'series' | 'leading'>,
  width: number,
): FigureLayout {
  const [least, most, mean] = width === WIDE ? [132, 250, 46] : [116, 200, 36];
  const sized = series.map((row, index) => {
    const lines = wrapText(row.name, most - PADDING, LINES_MAX).length;
    return { row, index, lines, height: ROW_HEIGHT + (lines - 1) * LINE_HEIGHT };
  });
  // A row's rank is the first condition that it meets. If space runs out, the last ranks are hidden first.
  const rankOf = ({ row, index }: Pick<PlacedRow, 'row' | 'index'>): number =>
    [
      row.hasHarm,
      row.verdict === 'worse',
      mayBeWorse(row),
      isCustomMetric(row),
      row.verdict === 'better',
      index === leading,
      isShift(row),
      !isSearched(row),
      true,
    ].indexOf(true);
  const visible = new Set<number>();
  let used = 0;
  for (const { row, index, height } of sized.toSorted((a, b) => rankOf(a) - rankOf(b))) {
    if (used + height > (mayBeWorse(row) ? HEIGHT_MAX : ROWS_HEIGHT)) continue;
    visible.add(index);
    used += height;
  }
  const height = Math.max(used, ROWS_HEIGHT);
  const gap = Math.min(PADDING, (height - used) / visible.size);
  let top = 0;
  const rows = sized
    .filter(({ index }) => visible.has(index))
    .sort((a, b) => compareCustomFirst(a.row, b.row))
    .map((each) => ({ ...each, middle: (top += each.height + gap) - (each.height + gap) / 2 }));
  const longest = Math.max(least, ...rows.map(({ row }) => Math.ceil(widthOf(row.name)) + PADDING));
  return { rows, label: Math.min(most, longest), mean, height };
}
