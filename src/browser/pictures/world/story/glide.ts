/**
 * A moving camera doesn't repaint the scenery. The scenery is painted once on a canvas that's larger than the picture,
 * and a CSS transform moves that. An enlarged canvas would be blurred, so it's painted at the closest zoom and only shrinks.
 */
import { type Camera, mixCameras } from '../camera.ts';

export interface Glide {
  readonly from: Camera;
  readonly to: Camera;
  readonly share: number;
}

export interface Canvas {
  /** The camera that it's painted with, and its size in px. */
  readonly camera: Camera;
  readonly width: number;
  readonly height: number;
}

/** Thin lines flicker on a canvas that shrinks more than this, so a long zoom has several legs, each with its own canvas. */
const MOST_SHRINKING = 1.6;

/** The canvas that holds everything that a picture of this size sees during the glide's current leg. */
export function canvasFor({ from, to, share }: Glide, width: number, height: number): Canvas {
  const growth = from.zoom / to.zoom;
  const legs = Math.ceil(Math.abs(Math.log(growth)) / Math.log(MOST_SHRINKING));
  const startOf = (leg: number): number => (legs > 1 ? (growth ** (leg / legs) - 1) / (growth - 1) : leg);
  let leg = 0;
  while (startOf(leg + 1) < share) leg++;
  const ends = [leg, leg + 1].map((each) => mixCameras(from, to, startOf(each)));
  const zoom = Math.max(...ends.map((end) => end.zoom));
  const farthest = (distance: (end: Camera) => number): number =>
    Math.ceil(Math.max(...ends.map((end) => (distance(end) * zoom) / end.zoom)));
  const [x, y] = [farthest((end) => end.x), farthest((end) => end.y)];
  return {
    camera: { x, y, zoom },
    width: x + farthest((end) => width - end.x),
    height: y + farthest((end) => height - end.y),
  };
}

/** How to scale and move a canvas so that it shows what `camera` sees. */
export function placementOf(
  { camera: painted }: Canvas,
  camera: Camera,
): { x: number; y: number; scale: number } {
  const scale = camera.zoom / painted.zoom;
  return { x: camera.x - painted.x * scale, y: camera.y - painted.y * scale, scale };
}
