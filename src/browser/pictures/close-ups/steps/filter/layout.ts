/** Where the shelves are, and the column in which each node falls. */
import { mix } from '../../../clock/motion.ts';
import { HEIGHT } from '../../close-up.ts';
import { widthOf } from '../../kit/text.tsx';
import { MACHINE_HEIGHT } from '../scheduling/shapes.tsx';
import type { Facts, Lane } from './facts.ts';

const FIRST_SHELF = 50;
const LAST_SHELF = 234;
const FLOOR = HEIGHT - 5;
export const SHELF_HEIGHT = 6;
/** From the middle of a shelf to the middle of a node that stands on it. */
export const STANDING = (MACHINE_HEIGHT + SHELF_HEIGHT) / 2;

/** The height of a plugin's shelf. After the last plugin comes the floor. */
export const levelOf = (depth: number, { plugins }: Facts): number =>
  depth >= plugins.length ? FLOOR : mix(FIRST_SHELF, LAST_SHELF, depth / Math.max(1, plugins.length - 1));

export interface Column {
  readonly lane: Lane;
  readonly x: number;
  readonly width: number;
}

/** A node with a longer name gets a wider column. */
export function columnsOf({ lanes }: Facts, left: number, right: number): Column[] {
  const needs = lanes.map(({ name }) => Math.min(108, Math.max(64, widthOf(name) + 22)));
  const total = needs.reduce((sum, need) => sum + need, 0);
  const spare = right - left - total;
  let end = left;
  return lanes.map((lane, index) => {
    const need = needs[index] ?? 0;
    const room = spare > 0 ? need + spare / lanes.length : need + (spare * need) / total;
    end += room;
    return { lane, x: end - room / 2, width: Math.min(112, room - (spare > 40 ? 20 : 9)) };
  });
}
