/** Positions the nodes and Pods in `FleetPicture`. A Pod keeps its position on a node until it's deleted. */
import type { Fleet, FleetPod } from '../../../explain/questions/fleet.ts';
import { clamp } from '../clock/motion.ts';
import { project } from '../shapes/projection.ts';

export type Spot = readonly [x: number, y: number];

export interface Area {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface FleetLayout {
  /**
   * Each node's bounding box, by name. The name is drawn below it, and a note such as "NotReady" above it.
   */
  readonly floors: ReadonlyMap<string, Area>;
  /**
   * The three areas below the nodes, from left to right: for a PodDisruptionBudget or failed requests, for
   * the Service, and for Pods without a node.
   */
  readonly budget: Area;
  readonly service: Area;
  readonly waiting: Area;
  readonly radius: number;
  /** Whether the nodes are large enough for labels. */
  readonly hasLabels: boolean;
  /**
   * The side length of a node's floor, a grid of `across` × `across` squares. The kubelet takes the first
   * square.
   */
  readonly side: number;
  readonly across: number;
  /** Returns the screen position of the floor grid's left corner. */
  cornerOf(floor: Area): Spot;
  /** Returns the free area below a node's name. */
  areaBelow(floor: Area, hasWaiting: boolean): Area;
  /** Returns a Pod's position, or undefined if it has no node and the waiting area is full. */
  spotOf(pod: FleetPod): Spot | undefined;
}

export const NODE_NAME_HEIGHT = 22;
const REASON_HEIGHT = 40;
/** A node's size on the screen, as multiples of `FleetLayout.side`. */
const NODE = { width: 1.4, height: 1.18, aboveCorner: 0.56 };
const WAITING_MAX = 4;

export function layOutFleet(fleets: readonly Fleet[], width: number, height: number): FleetLayout {
  const names = [...new Set(fleets.flatMap(({ nodes }) => nodes.map(({ name }) => name)))];
  const below = clamp(height * 0.42, 120, 190);
  const above = height - below;
  const rows = Math.max(1, Math.round(Math.sqrt((names.length * above) / (1.4 * width))));
  const columns = Math.max(1, Math.ceil(names.length / rows));
  const [cell, pitch] = [Math.min(width / columns, 300), above / rows];
  const hasLabels = cell >= 80 && pitch >= 95;
  const [gap, reason, edge] = hasLabels
    ? [Math.min(10, cell / 28), REASON_HEIGHT, NODE_NAME_HEIGHT]
    : [2, 3, 4];
  const side = Math.min((cell - 2 * gap) / NODE.width, (pitch - reason - edge) / NODE.height);
  const depth = side * NODE.height;
  const floors = new Map(
    names.map((name, index): [string, Area] => {
      const x = (width - columns * cell) / 2 + (index % columns) * cell + gap;
      const y = Math.floor(index / columns) * pitch + reason + (pitch - reason - edge - depth) / 2;
      return [name, { x, y, width: cell - 2 * gap, height: depth }];
    }),
  );
  const places = assignSlots(fleets);
  const room = Math.max(1, ...[...places].map(([key, place]) => (key.endsWith(' ') ? 0 : place + 1)));
  const across = Math.ceil(Math.sqrt(room + 1));
  const square = (side * 0.95) / across;
  const radius = square * 0.37;
  const cornerOf = (floor: Area): Spot => [
    floor.x + (floor.width - side * NODE.width) / 2,
    floor.y + side * NODE.aboveCorner,
  ];
  const flank = width * 0.36;
  const waiting = { x: width - flank, y: above + 8, width: flank - 6, height: below - 12 };
  return {
    floors,
    budget: { ...waiting, x: 6 },
    service: { ...waiting, x: flank, width: width - 2 * flank },
    waiting,
    radius,
    hasLabels,
    side,
    across,
    cornerOf,
    areaBelow(floor, hasWaiting) {
      const y = floor.y + floor.height + NODE_NAME_HEIGHT;
      const isAboveWaiting = hasWaiting && floor.x + floor.width > waiting.x;
      const end = floor.y + pitch < above ? y : isAboveWaiting ? waiting.y + waiting.height - 112 : height;
      return { ...floor, y, height: end - y };
    },
    spotOf(pod) {
      const place = places.get(placeKey(pod)) ?? 0;
      const floor = floors.get(pod.node ?? '');
      if (!floor) {
        const offset = (place % 2 ? 1 : -1) * Math.ceil(place / 2) * (waiting.width / (WAITING_MAX + 1));
        return place < WAITING_MAX
          ? [waiting.x + waiting.width / 2 + offset, waiting.y + waiting.height - 90]
          : undefined;
      }
      // Pods fill the floor from the corner opposite the kubelet.
      const index = across * across - 1 - place;
      const [x, y] = project([
        ((index % across) + 0.5) * square,
        (Math.floor(index / across) + 0.58) * square,
        radius * 0.8,
      ]);
      const [left, top] = cornerOf(floor);
      return [left + x, top + y];
    },
  };
}

const placeKey = ({ uid, node = '' }: FleetPod): string => `${uid} ${node}`;

function assignSlots(fleets: readonly Fleet[]): Map<string, number> {
  const places = new Map<string, number>();
  for (const { pods } of fleets) {
    const taken = new Set(pods.map((pod) => `${pod.node} ${places.get(placeKey(pod))}`));
    for (const pod of pods.filter((each) => !places.has(placeKey(each)))) {
      let place = 0;
      while (taken.has(`${pod.node} ${place}`)) place++;
      taken.add(`${pod.node} ${place}`);
      places.set(placeKey(pod), place);
    }
  }
  return places;
}
