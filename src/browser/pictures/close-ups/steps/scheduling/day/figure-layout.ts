/** Which of a busy day's figures fit under its drawing, with room for their whole names. */
import { isChange, type Row } from '../../../../../../engine/workbench/comparison/result.ts';
import { WIDE } from '../../../close-up.ts';
import { LINE_HEIGHT, widthOf, wrapped } from '../../../kit/text.tsx';

export const ROW_HEIGHT = 22;
const HEIGHT_MAX = 7 * ROW_HEIGHT;
const LINES_MAX = 3;
/** Between a name and the edges of its button. */
export const PADDING = 8;

export interface PlacedRow {
  readonly row: Row;
  /** An index into the day's `series`. */
  readonly index: number;
  readonly lines: number;
  readonly middle: number;
  readonly height: number;
}

export interface FigureLayout {
  readonly rows: readonly PlacedRow[];
  /** The width of the names' column, and of a mean's. */
  readonly label: number;
  readonly mean: number;
  readonly height: number;
}

/** If there are too many rows, those that didn't change go first. */
export function layoutOf(series: readonly Row[], width: number): FigureLayout {
  const [least, most, mean] = width === WIDE ? [132, 250, 46] : [116, 200, 36];
  const label = Math.min(
    most,
    Math.max(least, ...series.map(({ name }) => Math.ceil(widthOf(name)) + PADDING)),
  );
  const sized = series.map((row, index) => {
    const lines = wrapped(row.name, label - PADDING, LINES_MAX).length;
    return { row, index, lines, height: ROW_HEIGHT + (lines - 1) * LINE_HEIGHT };
  });
  const rankOf = ({ row }: { row: Row }): number => 2 * Number(isChange(row)) + Number(row.figure === 'own');
  let room = HEIGHT_MAX;
  const kept = sized.toSorted((a, b) => rankOf(b) - rankOf(a)).filter(({ height }) => (room -= height) >= 0);
  let top = 0;
  const rows = sized
    .filter((each) => kept.includes(each))
    .map((each) => ({ ...each, middle: (top += each.height) - each.height / 2 }));
  return { rows, label, mean, height: top };
}
