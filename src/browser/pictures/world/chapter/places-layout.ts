/** Lays out an experiment's picture: a row of places for each node, the camera, and the labels. */
import type { NodePlaces, PlacedPod, Places } from '../../../../explain/chapters/places.ts';
import { type Point, shifted } from '../../shapes/projection.ts';
import { blockCorners, type Camera, fitCamera, onScreen, type ScreenBox } from '../camera.ts';
import { truncateLabel } from '../labels.ts';
import { type Callout, type PlacedCallout, placeCallouts } from './place-callouts.ts';

/** These lengths are in the world's units. */
export const [POD, POD_HEIGHT, PITCH, ROW, DECK, DECK_DEPTH, RIM] = [66, 30, 86, 132, 14, 100, 17];
/** How far an extra Pod moves up to its neighbor, so that it hangs over the node's edge. */
const OVERLAP = PITCH - POD - 2;
/** The camera holds still as long as no more Pods than this are waiting. */
const QUEUE_MIN = 2;

/** The Pods that wait for a node queue up to the right of the last row. */
const QUEUE: Point = [230, 430, 0];

interface Row {
  readonly label: Callout;
  /** The corner of the first place. */
  readonly at: Point;
  /** How many places to leave room for. */
  readonly length: number;
  /** How many places the node has. The queue has no limit. */
  readonly size?: number;
  readonly pods: readonly PlacedPod[];
}

export interface PlacesLayout {
  readonly camera: Camera;
  readonly fontSize: number;
  /** From back to front. An extra Pod has no place on its node. `box` is the part of the screen with the Pod's name. */
  readonly pods: readonly {
    readonly pod: PlacedPod;
    readonly at: Point;
    readonly isExtra: boolean;
    readonly box: ScreenBox;
  }[];
  readonly labels: readonly PlacedCallout[];
}

export const placeAt = (row: number, place: number): Point => [RIM + place * PITCH, RIM + row * ROW, DECK];
export const formatRoom = (room: number): string => (room > 0 ? `room for ${room}` : 'full');

function buildRow({ name, disk, size, room, pods }: NodePlaces, row: number): Row {
  const leftBehind = pods.filter(({ isLeftBehind }) => isLeftBehind).length;
  const label: Callout = {
    title: truncateLabel(disk ? `${name}, ${disk.toUpperCase()}` : name, 14),
    notes: [leftBehind > 0 ? `${leftBehind} left behind` : formatRoom(room)],
    tone: leftBehind > 0 ? 'bad' : disk === 'ssd' ? 'good' : 'quiet',
    at: [4, row * ROW + DECK_DEPTH / 2, DECK / 2],
    gap: [-0.9, 0.1],
    isEssential: true,
  };
  return { label, at: placeAt(row, 0), length: Math.max(size, pods.length), size, pods };
}

function buildQueue(pods: readonly PlacedPod[]): Row {
  const at = shifted(QUEUE, 0, POD);
  const label: Callout = {
    title: 'waiting for a node',
    tone: 'bad',
    at,
    gap: [0, 0.3],
    isLoud: true,
    isEssential: true,
  };
  return { label, at: QUEUE, length: Math.max(QUEUE_MIN, pods.length), pods };
}

/** @param width the picture's size in px, as is `height` */
export function layOutPlaces({ nodes, waiting }: Places, width: number, height: number): PlacesLayout {
  const rows = [...nodes.map(buildRow), buildQueue(waiting)];
  const fontSize = width < 560 || height < 280 ? 12 : Math.round(Math.max(15, width / 52));
  const corners = rows.flatMap(({ at, length }) =>
    blockCorners(shifted(at, -RIM, -RIM, -DECK), length * PITCH + RIM, DECK_DEPTH, DECK + POD_HEIGHT),
  );
  // The left margin has the first node's label.
  const camera = fitCamera(corners, {
    left: 4.5 * fontSize,
    top: 4,
    right: width,
    bottom: height - 2.2 * fontSize,
  });
  const callouts = rows.slice(0, waiting.length > 0 ? undefined : -1).map(({ label }) => label);
  const pods = rows.flatMap((row) =>
    // A row's later Pods are further back.
    row.pods
      .map((pod, place) => {
        // The scheduler doesn't count Pods that are left behind, so a node can have more Pods than places.
        const isExtra = place >= (row.size ?? Infinity);
        const at = shifted(row.at, place * PITCH - (isExtra ? OVERLAP : 0), 0);
        const [x, y] = onScreen(camera, shifted(at, POD / 2, POD / 2, POD_HEIGHT));
        const reach = 0.5 * POD * camera.zoom;
        return {
          pod,
          at,
          isExtra,
          box: { left: x - reach, top: y - fontSize, right: x + reach, bottom: y + fontSize },
        };
      })
      .reverse(),
  );
  const labels = placeCallouts(
    callouts,
    { camera, fontSize, width, height },
    pods.map(({ box }) => box),
  );
  return { camera, fontSize, pods, labels };
}
