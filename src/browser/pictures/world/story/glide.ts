/**
 * Animates a camera move (a "glide") without repainting. The scenery is painted once on an oversized canvas,
 * which a CSS transform moves. Enlarging would blur it, so it's painted at the closest zoom and only shrinks.
 */
import { type Camera, mixCameras } from '../camera.ts';

export interface Glide {
  readonly from: Camera;
  readonly to: Camera;
  readonly share: number;
}

export interface Canvas {
  /** The camera that the canvas is painted with. `width` and `height` are in px. */
  readonly camera: Camera;
  readonly width: number;
  readonly height: number;
}

/** The most that a canvas may shrink before thin lines flicker. A longer zoom is split into segments. */
const MAX_SHRINK_FACTOR = 1.6;

/** Returns a canvas that covers everything visible during the glide's current segment. */
export function canvasFor({ from, to, share }: Glide, width: number, height: number): Canvas {
  const growth = from.zoom / to.zoom;
  const segments = Math.ceil(Math.abs(Math.log(growth)) / Math.log(MAX_SHRINK_FACTOR));
  const startOf = (index: number): number =>
    segments > 1 ? (growth ** (index / segments) - 1) / (growth - 1) : index;
  let segment = 0;
  while (startOf(segment + 1) < share) segment++;
  const ends = [segment, segment + 1].map((each) => mixCameras(from, to, startOf(each)));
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
