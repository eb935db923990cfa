/**
 * Lays out the inside of a node in the 3D cluster picture. Points are relative to the corner of its plot,
 * which is the ground for one node or a group of nodes.
 */
import { clamp } from '../clock/motion.ts';
import { type Point, shifted } from '../shapes/projection.ts';
import { NODE_SIZE, type Plot } from './layout.ts';
import type { NodeState } from './state.ts';

/** A rectangle on a node's floor. */
export interface FloorArea {
  readonly at: Point;
  readonly width: number;
  readonly depth: number;
}

export const CONTAINERD: Point = [108, 22, 0];

/** Returns where a container image is drawn. Index 0 is the main image, which gets the large spot. */
export const imageAt = (index: number): Point => (index === 0 ? [208, 44, 0] : [122 + index * 27, 87, 0]);

export const volumeAt = (index: number): Point => [118 - index * 27, 88, 0];

export const sandboxArea = ({ places }: Pick<NodeState, 'places'>): FloorArea => ({
  at: [16, 104, 0],
  width: places > 0 ? 160 : 218,
  depth: 78,
});

/** The corners of the cable from the node's network to a sandbox. */
export const cableTo = ({ at, width, depth }: FloorArea): Point[] => [
  shifted(at, width * 0.1, depth + 27, 4),
  shifted(at, width * 0.1, depth + 17, 2),
  shifted(at, width * 0.56, depth + 18, 2),
  shifted(at, width * 0.56, depth + 1, 6),
];

export interface ProcessSpot {
  readonly at: Point;
  /** The radius of the process. */
  readonly radius: number;
}

/**
 * Lays out a sandbox's processes in a row: `pause`, the other containers, and the main one. They shrink to
 * fit.
 */
export function layOutProcesses(
  area: FloorArea,
  containers: readonly { isMain: boolean }[],
): { pause: ProcessSpot; containers: ProcessSpot[] } {
  const others = containers.filter(({ isMain }) => !isMain);
  const needed = 38 + 44 * others.length + 70;
  const scale = (area.width - 14) / needed;
  const spot = (along: number, radius: number): ProcessSpot => ({
    at: shifted(area.at, 7 + along * scale, area.depth / 2, 3),
    radius: radius * Math.min(1, scale),
  });
  return {
    pause: spot(17, 14),
    containers: containers.map((container) =>
      container.isMain ? spot(needed - 35, 22) : spot(60 + 44 * others.indexOf(container), 14),
    ),
  };
}

/**
 * Returns the area for the Pods that are drawn small, which shrinks if the node shows a full-size sandbox.
 */
const podsArea = ({ sandbox }: NodeState): FloorArea =>
  sandbox ? { at: [182, 102, 0], width: 58, depth: 108 } : { at: [10, 88, 0], width: 228, depth: 122 };

const LARGEST_CELL = 76;

/** Divides an area into `count` equal squares, row by row from the front, and returns square `index`. */
export function cellOf({ at, width, depth }: FloorArea, index: number, count: number): FloorArea {
  const sideWith = (columns: number): number => Math.min(width / columns, depth / Math.ceil(count / columns));
  let columns = clamp(Math.floor(width / LARGEST_CELL), 1, Math.max(1, count));
  while (sideWith(columns + 1) > sideWith(columns)) columns++;
  const side = Math.min(LARGEST_CELL, sideWith(columns));
  const rows = Math.ceil(count / columns);
  const v = (depth + rows * side) / 2 - (Math.floor(index / columns) + 1) * side;
  return {
    at: shifted(at, (width - columns * side) / 2 + (index % columns) * side, v),
    width: side,
    depth: side,
  };
}

/** Returns a node's floor: the whole plot, or one tile if several nodes share the plot. */
export function floorOf(plot: Plot, node: string): FloorArea {
  if (plot.nodes.length === 1) return { at: [0, 0, 0], width: plot.width, depth: plot.depth };
  const tiles: FloorArea = { at: [6, 84, 0], width: plot.width - 12, depth: plot.depth - 90 };
  const tile = cellOf(tiles, plot.nodes.indexOf(node), plot.nodes.length);
  return {
    at: shifted(tile.at, tile.width * 0.11, tile.width * 0.11, 8),
    width: tile.width * 0.78,
    depth: tile.depth * 0.78,
  };
}

/** Returns the square for a Pod that's drawn without detail. `place` is its slot number on the node. */
export const placeOf = (plot: Plot, node: string, state: NodeState, place: number): FloorArea =>
  cellOf(plot.nodes.length > 1 ? floorOf(plot, node) : podsArea(state), place, state.places);

/** Turns a point inside a plot into a point in the world. */
export const inPlot = (plot: Plot, [u, v, z]: Point): Point => shifted(plot.at, u, v, z);

export const middleOf = ({ at, width, depth }: FloorArea): Point => shifted(at, width / 2, depth / 2);

/** Returns the network path from the front of one node to `target`, on the same node or another. */
export function networkBetween(from: Plot, to: Plot, target: Point): Point[] {
  const street = to.at[1] + Math.max(NODE_SIZE[1], from.depth, to.depth) + 24;
  const start = from.at[0] + from.width - 30;
  return [[start, street, 0], [target[0], street, 0], target];
}
