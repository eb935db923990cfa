/** The 3D positions of a node's parts, shared by steps 16 to 22. Each step only chooses its pan and zoom. */

import type { Footprint } from '../../../shapes/outline.ts';
import { type Point, project, shifted } from '../../../shapes/projection.ts';
import type { TrayArea } from '../../../shapes/tray.tsx';
import { type Way, wayThrough } from '../../../world/way.ts';
import { TALL, WIDE } from '../../close-up.ts';
import type { Spot } from '../../kit/place.tsx';

export const KUBELET: Point = [20, 18, 0];
export const KUBELET_ROOF: Point = shifted(KUBELET, 30, 28, 84);
export const CONTAINERD: Point = [130, 22, 0];
export const GEAR: Point = shifted(CONTAINERD, 28, 25, 36);
export const IMAGE: Point = [244, 40, 0];
export const IMAGE_SIDE = 48;
export const MAX_VOLUMES = 3;

export const volumeAt = (index: number): Point => [26, 122 + 36 * index, 0];

/** The veth pair, from the node's end to the Pod's. */
export const CABLE: Way = wayThrough(
  [
    [36, 252, 4],
    [184, 252, 3],
    [184, 226, 6],
  ],
  20,
);

const TRAY_PITCH = 11;

/**
 * Returns the area of a tray, which stands for one of the sandbox's Linux namespaces. Trays nest from level 0
 * up.
 */
export const trayAt = (level: number): TrayArea => ({
  at: [62 + 4 * level, 117 + 4 * level, TRAY_PITCH * level],
  width: 224 - 8 * level,
  depth: 106 - 8 * level,
});

/**
 * Returns the point at `u` along a tray's front wall. Points with the same `u` line up vertically on screen.
 */
export const onTray = (level: number, u: number): Point => [
  u + 3 * level,
  223 - 4 * level,
  TRAY_PITCH * level + 8,
];

/** The pause process's position in the sandbox, for `seatAt`. Lower indexes are for containers. */
export const PAUSE_SEAT = 2;

/** Where a process stands in a sandbox with this many trays. */
export const seatAt = (seat: number, trays: number): Point => [
  230 - 63 * seat,
  176,
  TRAY_PITCH * Math.max(0, trays - 1),
];

/** The pan and zoom of a step's view of the node. It's fixed, so the browser only repaints what changes. */
export interface NodeCamera {
  /** Where the node's left corner is in the drawing. */
  readonly origin: Spot;
  readonly zoom: number;
}

/** Picks a step's camera, or another part of its layout, for the drawing's size. */
export const pickForSize = <Layout>(
  { width, height }: { readonly width: number; readonly height: number },
  layouts: Readonly<Record<'tall' | 'wide' | 'narrow', Layout>>,
): Layout => layouts[height === TALL ? 'tall' : width === WIDE ? 'wide' : 'narrow'];

/** Projects a 3D point on the node into the drawing. `dx` and `dy` are screen offsets, before the zoom. */
export function toScreen({ origin, zoom }: NodeCamera, point: Point, dx = 0, dy = 0): Spot {
  const [x, y] = project(point);
  return [origin[0] + (x + dx) * zoom, origin[1] + (y + dy) * zoom];
}

export const squareAround = (at: Point, side: number, radius = 5): Footprint => [
  side,
  side,
  radius,
  shifted(at, -side / 2, -side / 2),
];
