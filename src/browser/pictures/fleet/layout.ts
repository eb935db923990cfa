/** Where the nodes and Pods of a fleet's picture are. A Pod keeps its place until it's gone. */
import type { Fleet, FleetPod } from '../../../explain/questions/fleet.ts';
import { clamp } from '../clock/motion.ts';

export type Spot = readonly [x: number, y: number];

export interface Area {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface FleetLayout {
  /** Each node's floor. Its name is on the edge below, and a reason goes above. */
  readonly floors: ReadonlyMap<string, Area>;
  /** The three places below the nodes. */
  readonly budget: Area;
  readonly service: Area;
  readonly waiting: Area;
  readonly radius: number;
  /** Whether the nodes have room for words, and for their kubelets. */
  readonly hasWords: boolean;
  readonly hasTowers: boolean;
  /** Undefined for a Pod without a node, if there's no more room for those. */
  spotOf(pod: FleetPod): Spot | undefined;
}

export const EDGE = 22;
const REASON = 40;
const TOWER = 46;
const WAITING_MAX = 4;

export function fleetLayout(fleets: readonly Fleet[], width: number, height: number): FleetLayout {
  const names = [...new Set(fleets.flatMap(({ nodes }) => nodes.map(({ name }) => name)))];
  const below = clamp(height * 0.42, 120, 190);
  const above = height - below;
  const rows = Math.max(1, Math.round(Math.sqrt((names.length * above) / (1.4 * width))));
  const columns = Math.max(1, Math.ceil(names.length / rows));
  const [cell, pitch] = [Math.min(width / columns, 300), above / rows];
  const hasWords = cell >= 80 && pitch >= 95;
  const [gap, reason, edge] = hasWords ? [Math.min(10, cell / 28), REASON, EDGE] : [2, 3, 4];
  const depth = Math.min(pitch - reason - edge, 210);
  const floors = new Map(
    names.map((name, index): [string, Area] => {
      const x = (width - columns * cell) / 2 + (index % columns) * cell + gap;
      const y = Math.floor(index / columns) * pitch + reason + (pitch - reason - edge - depth) / 2;
      return [name, { x, y, width: cell - 2 * gap, height: depth }];
    }),
  );
  const hasTowers = cell >= 180 && depth >= 70;
  const left = hasTowers ? TOWER : 0;
  const places = placesOf(fleets);
  const room = Math.max(1, ...[...places].map(([key, place]) => (key.endsWith(' ') ? 0 : place + 1)));
  const inner = cell - 2 * gap - left - 6;
  const sizeWith = (across: number): number => Math.min(inner / across, depth / Math.ceil(room / across));
  const [across = 1] = Array.from({ length: room }, (_, index) => room - index).sort(
    (a, b) => sizeWith(b) - sizeWith(a),
  );
  const size = Math.min(sizeWith(across), depth * 0.75, 92);
  const side = width * 0.36;
  const waiting = { x: width - side, y: above + 8, width: side - 6, height: below - 12 };
  const radius = size * 0.33;
  return {
    floors,
    budget: { ...waiting, x: 6 },
    service: { ...waiting, x: side, width: width - 2 * side },
    waiting,
    radius,
    hasWords,
    hasTowers,
    spotOf(pod) {
      const place = places.get(placeKey(pod)) ?? 0;
      const floor = floors.get(pod.node ?? '');
      if (!floor) {
        const offset = (place % 2 ? 1 : -1) * Math.ceil(place / 2) * (waiting.width / (WAITING_MAX + 1));
        return place < WAITING_MAX
          ? [waiting.x + waiting.width / 2 + offset, waiting.y + waiting.height - 90]
          : undefined;
      }
      const [column, row] = [
        (place % across) - (across - 1) / 2,
        Math.floor(place / across) - (Math.ceil(room / across) - 1) / 2,
      ];
      return [floor.x + (floor.width + left) / 2 + column * size, floor.y + floor.height / 2 + row * size];
    },
  };
}

const placeKey = ({ uid, node = '' }: FleetPod): string => `${uid} ${node}`;

function placesOf(fleets: readonly Fleet[]): Map<string, number> {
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
