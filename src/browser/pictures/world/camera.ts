/**
 * Computes the pan and zoom that fit a "shot", a list of 3D points that must be visible, into a box on
 * screen.
 */
import { mix } from '../clock/motion.ts';
import { type Point, project, type ScreenPoint, shifted } from '../shapes/projection.ts';
import type { WorldLayout } from './layout.ts';

/** A pan and zoom. A point appears at `project(point) * zoom + [x, y]`. */
export interface Camera {
  readonly x: number;
  readonly y: number;
  readonly zoom: number;
}

/** A part of the screen, in px. */
export interface ScreenBox {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

export function fitCamera(shot: readonly Point[], { left, top, right, bottom }: ScreenBox): Camera {
  const xs = shot.map((point) => project(point)[0]);
  const ys = shot.map((point) => project(point)[1]);
  const [x0, x1, y0, y1] = [Math.min(...xs), Math.max(...xs), Math.min(...ys), Math.max(...ys)];
  const zoom = Math.max(0.05, Math.min((right - left) / (x1 - x0), (bottom - top) / (y1 - y0)));
  return { x: (left + right - (x0 + x1) * zoom) / 2, y: (top + bottom - (y0 + y1) * zoom) / 2, zoom };
}

/** Interpolates between two cameras, so that the visible area moves and resizes linearly. */
export function mixCameras(from: Camera, to: Camera, share: number): Camera {
  const zoom = 1 / mix(1 / from.zoom, 1 / to.zoom, share);
  const along = (axis: 'x' | 'y'): number => zoom * mix(from[axis] / from.zoom, to[axis] / to.zoom, share);
  return { x: along('x'), y: along('y'), zoom };
}

export function onScreen({ x, y, zoom }: Camera, point: Point): ScreenPoint {
  const [px, py] = project(point);
  return [px * zoom + x, py * zoom + y];
}

/** Returns the eight corners of a block, for use as a shot. */
export const blockCorners = (at: Point, width: number, depth: number, height = 0): Point[] =>
  [0, width].flatMap((u) => [0, depth].flatMap((v) => [shifted(at, u, v), shifted(at, u, v, height)]));

/** Returns the points that frame the cluster alone, without the reader's laptop and the image registry. */
export const clusterShot = ({ plots }: WorldLayout): Point[] => [
  [-30, -400, 0],
  [660, -320, 175],
  [760, 0, 230],
  ...plots.flatMap(({ at, width, depth }) => blockCorners(shifted(at, 0, 0, -20), width, depth)),
];

export const wholeShot = (layout: WorldLayout): Point[] => [
  ...clusterShot(layout),
  [-318, -64, 0],
  [810, -430, 0],
  [layout.end[0] - 36, layout.end[1] - 46, 0],
  [-20, layout.end[1] - 23, -24],
  shifted(layout.registry, 5, 110, -24),
  shifted(layout.registry, 205, 108),
];
