/** Projects the pictures' 3D coordinates onto the screen: from above and at an angle, without perspective. */
import { mix } from '../clock/motion.ts';

/**
 * A 3D point. On the ground, `u` runs right and up the screen (from the laptop toward etcd), and `v` right
 * and down (from the scheduler toward the nodes). `z` is the height.
 */
export type Point = readonly [u: number, v: number, z: number];

export type ScreenPoint = readonly [x: number, y: number];

/** The angle between the `u` axis and the screen's horizontal, in radians. */
export const TURN = 0.64;
/** The foreshortening factors: `TILT` for depth on the ground, and `RISE` for heights. */
export const TILT = 0.7;
export const RISE = 0.82;
const COS = Math.cos(TURN);
const SIN = Math.sin(TURN);

export const project = ([u, v, z]: Point): ScreenPoint => [
  u * COS + v * SIN,
  (v * COS - u * SIN) * TILT - z * RISE,
];

export const shifted = ([u, v, z]: Point, du: number, dv: number, dz = 0): Point => [u + du, v + dv, z + dz];

/** Moves a point to the right on the screen, at the same height. */
export const sideways = (point: Point, distance: number): Point =>
  shifted(point, distance * COS, distance * SIN);

export const mixPoints = (a: Point, b: Point, share: number): Point => [
  mix(a[0], b[0], share),
  mix(a[1], b[1], share),
  mix(a[2], b[2], share),
];

/** Rounds a number to `digits` decimals, to keep SVG attributes short. */
export const rounded = (value: number, digits = 1): number => Math.round(value * 10 ** digits) / 10 ** digits;

export function coordinates(point: Point): string {
  const [x, y] = project(point);
  return `${rounded(x)} ${rounded(y)}`;
}

export const pathThrough = (points: readonly Point[]): string => `M${points.map(coordinates).join(' ')}`;

const matrix = (...axes: number[]): ((point: Point) => string) => {
  const numbers = axes.map((value) => rounded(value, 3)).join(' ');
  return (point) => `matrix(${numbers} ${coordinates(point)})`;
};

/** Transforms that put a flat drawing on the ground, on a front wall, on a left wall, or facing the reader. */
export const onGround = matrix(COS, -SIN * TILT, SIN, COS * TILT);
export const onFront = matrix(COS, -SIN * TILT, 0, RISE);
export const onLeft = matrix(SIN, COS * TILT, 0, RISE);
export const facing = (point: Point, scale = 1): string =>
  `translate(${coordinates(point)})${scale === 1 ? '' : ` scale(${rounded(scale, 3)})`}`;
