/**
 * SVG paths for a rectangle with round corners that lies on the ground. A place on its edge is given in quarter turns:
 * 0 to 1 is the corner on the right, 1 to 2 the nearest one, 2 to 3 the one on the left, and 3 to 4 the farthest.
 */
import { coordinates, type Point, rounded, shifted, TILT, TURN } from './projection.ts';

/** A rounded rectangle on the ground. `corner` is its position, and defaults to the origin. */
export type Footprint = readonly [width: number, depth: number, radius: number, corner?: Point];

/**
 * The rightmost and leftmost points of the edge on screen, in quarter turns. The walls between are visible.
 */
export const RIGHT = TURN / (Math.PI / 2);
export const LEFT = RIGHT + 2;

/** Returns the path data for the edge between `from` and `to` at height `z`, without the leading M or L. */
function edgePath(
  [width, depth, maxRadius, origin = [0, 0, 0]]: Footprint,
  z: number,
  from: number,
  to: number,
): string {
  const radius = Math.min(maxRadius, width / 2, depth / 2);
  const [low, high] = [Math.min(from, to), Math.max(from, to)];
  const arcs: string[] = [];
  for (let corner = Math.floor(low); corner < high; corner++) {
    const u = (corner + 1) % 4 < 2 ? width - radius : radius;
    const v = corner % 4 < 2 ? depth - radius : radius;
    const [first, last] = [Math.max(low, corner), Math.min(high, corner + 1)].map((turns) =>
      coordinates(
        shifted(
          origin,
          u + radius * Math.cos((turns * Math.PI) / 2),
          v + radius * Math.sin((turns * Math.PI) / 2),
          z,
        ),
      ),
    );
    const arc = `A${rounded(radius)} ${rounded(radius * TILT)} 0 0`;
    if (from < to) arcs.push(`${first}${arc} 1 ${last}`);
    else arcs.unshift(`${last}${arc} 0 ${first}`);
  }
  return arcs.join('L');
}

export const rimOf = (footprint: Footprint, z: number, from = RIGHT, to = LEFT): string =>
  `M${edgePath(footprint, z, from, to)}`;

export const lidOf = (footprint: Footprint, z: number): string => `${rimOf(footprint, z, 0, 4)}Z`;

export const wallOf = (footprint: Footprint, height: number, from = RIGHT, to = LEFT): string =>
  `${rimOf(footprint, height, from, to)}L${edgePath(footprint, 0, to, from)}Z`;

/** Returns the SVG path around a whole block's silhouette on screen. */
export const silhouetteOf = (footprint: Footprint, height: number): string =>
  `${rimOf(footprint, 0)}L${edgePath(footprint, height, LEFT, RIGHT + 4)}Z`;
