/**
 * The layout of step 11's cluster map. The API server is in the middle, and all roads (writes) connect to
 * it.
 */
import type { Point } from '../../../shapes/projection.ts';
import { type Way, wayThrough } from '../../../world/way.ts';

const COPY_HEIGHT = 40;
const WALL = 36;

export interface Arm {
  readonly at: Point;
  /** The path on which a copy of the Pod flies to the component. */
  readonly flight: Way;
  readonly road: Way;
}

export interface Crossroads {
  readonly laptop: Point;
  readonly etcd: Point;
  readonly fromLaptop: Way;
  readonly toEtcd: Way;
  readonly scheduler: Arm;
  readonly kubelet: Arm;
}

function armTo(v: number): Arm {
  const side = Math.sign(v);
  return {
    at: [0, v, 0],
    flight: wayThrough([
      [0, side * WALL, COPY_HEIGHT],
      [0, v - side * 26, COPY_HEIGHT],
    ]),
    road: wayThrough([
      [0, v - side * 20, 0],
      [0, side * WALL, 0],
    ]),
  };
}

/** Builds the layout, with the laptop and etcd at the distance `reach` from the middle. */
export const buildCrossroads = (reach: number): Crossroads => ({
  laptop: [-reach, 0, 0],
  etcd: [reach, 0, 0],
  fromLaptop: wayThrough([
    [30 - reach, 0, 0],
    [-WALL, 0, 0],
  ]),
  toEtcd: wayThrough([
    [WALL, 0, 0],
    [reach, 0, 0],
  ]),
  scheduler: armTo(-190),
  kubelet: armTo(190),
});
