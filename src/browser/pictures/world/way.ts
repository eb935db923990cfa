/** 3D paths ("ways") that objects travel along in the cluster picture. */
import { clamp } from '../clock/motion.ts';
import { mixPoints, type Point, pathThrough, shifted } from '../shapes/projection.ts';

export interface Way {
  readonly corners: readonly Point[];
  readonly length: number;
  /** Returns the point at a fraction of the path's length, from 0 to 1. */
  at(share: number): Point;
  /** Returns the points from the start up to a fraction of the path's length. */
  upTo(share: number): Point[];
}

const POINTS_PER_CORNER = 6;
const distance = (a: Point, b: Point): number => Math.hypot(a[0] - b[0], a[1] - b[1], a[2] - b[2]);

/** Builds a path through at least two points, with rounded corners. */
export function wayThrough(corners: readonly Point[], radius = 24): Way {
  const points = corners.flatMap((corner, index) => {
    const [before, after] = [corners[index - 1], corners[index + 1]];
    if (!radius || !before || !after) return [corner];
    const toward = (other: Point): Point =>
      mixPoints(corner, other, Math.min(0.5, radius / distance(corner, other)));
    return curve(toward(before), corner, toward(after), POINTS_PER_CORNER);
  });
  let length = 0;
  const segments = points.slice(1).map((to, index) => {
    const from = points[index] as Point;
    return { from, to, start: length, end: (length += distance(from, to)) };
  });
  const segmentAt = (share: number): number =>
    Math.max(
      0,
      segments.findIndex(({ end }) => end >= clamp(share) * length),
    );
  const at = (share: number): Point => {
    const { from, to, start, end } = segments[segmentAt(share)] as (typeof segments)[number];
    return mixPoints(from, to, (clamp(share) * length - start) / (end - start || 1));
  };
  return { corners, length, at, upTo: (share) => [...points.slice(0, segmentAt(share) + 1), at(share)] };
}

/** Builds an arc through the air, which rises by `height` in the middle. */
export const arcBetween = (from: Point, to: Point, height: number): Way =>
  wayThrough(curve(from, shifted(mixPoints(from, to, 0.5), 0, 0, 2 * height), to, 18), 0);

export const pathAlong = (way: Way, share = 1): string => pathThrough(way.upTo(share));

/** Returns SVG path data for flat arrowheads along a way, `gap` apart, up to the fraction `share`. */
export function arrowsAlong(way: Way, gap: number, share = 1, size = 4.5): string {
  let path = '';
  for (let along = gap * 0.6; along < way.length * share - size; along += gap) {
    const [tail, tip] = [way.at((along - size) / way.length), way.at(along / way.length)];
    const [du, dv] = [tip[0] - tail[0], tip[1] - tail[1]];
    path += pathThrough([shifted(tail, dv, -du), tip, shifted(tail, -dv, du)]);
  }
  return path;
}

/** Points on a quadratic Bézier curve. */
function curve(from: Point, control: Point, to: Point, steps: number): Point[] {
  return Array.from({ length: steps + 1 }, (_, step) =>
    mixPoints(mixPoints(from, control, step / steps), mixPoints(control, to, step / steps), step / steps),
  );
}
