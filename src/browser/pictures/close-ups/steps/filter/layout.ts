/** Lays out step 13's table, which has a row for each Filter plugin and a column for each node. */
import { slot } from '../../kit/place.tsx';
import { widthOf } from '../../kit/text.tsx';
import type { Facts, FilterLane } from './facts.ts';

const FIRST_ROW = 66;
export const ROWS_END = 244;

export const rowHeightOf = ({ plugins }: Facts): number => (ROWS_END - FIRST_ROW) / plugins.length;

/** Returns the y coordinate of the middle of a plugin's row. */
export const rowCenterOf = (row: number, { plugins }: Facts): number =>
  slot(row, plugins.length, FIRST_ROW, ROWS_END);

export interface ChecklistColumn {
  readonly lane: FilterLane;
  readonly x: number;
  readonly width: number;
}

/** Lays out the columns between `left` and `right`. A node with a longer name gets a wider column. */
export function layOutColumns({ lanes }: Facts, left: number, right: number): ChecklistColumn[] {
  const needs = lanes.map(({ name }) => Math.min(108, Math.max(64, widthOf(name) + 10)));
  const total = needs.reduce((sum, need) => sum + need, 0);
  const spare = right - left - total;
  let end = left;
  return lanes.map((lane, index) => {
    const need = needs[index] ?? 0;
    const room = spare > 0 ? need + spare / lanes.length : need + (spare * need) / total;
    end += room;
    return { lane, x: end - room / 2, width: room - 3 };
  });
}
