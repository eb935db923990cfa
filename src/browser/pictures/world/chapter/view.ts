/** Turns a shot into a camera, for a picture of a given size. */
import type { Shot } from '../../../../explain/chapters/shot.ts';
import { clamp } from '../../clock/motion.ts';
import { type Point, RISE, shifted, sideways } from '../../shapes/projection.ts';
import { type Camera, fitCamera } from '../camera.ts';
import { findNodeOf } from './facts.ts';
import type { ChapterFrame } from './frame.ts';
import type { ChapterStage } from './stage.ts';

/** A part of the picture, in projected coordinates at zoom 1. */
type Crop = readonly [left: number, top: number, right: number, bottom: number];

/** The crops include room for the labels. A node's crop is relative to its plot. */
const CROPS = {
  laptop: [-330, -110, 190, 200],
  kubectl: [-310, -450, 760, 200],
  admission: [-50, -450, 800, 70],
  scheduler: [-295, -492, 690, -42],
  node: [-90, -150, 400, 145],
  whole: [-300, -425, 645, 250],
} as const satisfies Record<string, Crop>;

export interface ViewOptions {
  /** From 1 to 5. */
  readonly chapter: number;
  /** What the camera shows. By default, that's the part that the chapter adds. */
  readonly shot?: Shot | undefined;
  /** The size to lay the picture out for, in px. It scales to fill a parent of another size. */
  readonly width: number;
  readonly height: number;
}

export interface ChapterView extends Omit<ViewOptions, 'shot'> {
  readonly crop: keyof typeof CROPS;
  /** The Pod that the picture follows, and its node. */
  readonly followed: { readonly pod: string; readonly node: string | undefined };
  /** Whether the picture only has room for the most important labels. */
  readonly isSmall: boolean;
  readonly fontSize: number;
  readonly camera: Camera;
}

/** Everything that the labels depend on. */
export type Shown = ChapterStage & ChapterFrame & ChapterView;

const DEFAULT_SHOTS: Readonly<Record<number, Shot>> = { 2: 'admission', 3: 'scheduler' };
const NODE_OF = 'node of ';
const isNodeShot = (shot: Shot): shot is `node of ${string}` => shot.startsWith(NODE_OF);

/** Returns how many characters of a Pod's name fit in a label. */
export const nameLimitOf = (isSmall: boolean): number => (isSmall ? 9 : 12);

/** Estimates the most that the database's table needs during a run, in em, so that the camera can hold still. */
function estimateTableWidth({ longestName, hasKubelets }: ChapterStage, isSmall: boolean): number {
  const otherColumns = isSmall ? (hasKubelets ? 9.8 : 6.5) : 13.7;
  return otherColumns + 0.56 * clamp(longestName, 5, nameLimitOf(isSmall));
}

export function buildView(stage: ChapterStage, frame: ChapterFrame, options: ViewOptions): ChapterView {
  const { chapter, shot = DEFAULT_SHOTS[chapter] ?? 'whole', width, height } = options;
  const pod = isNodeShot(shot) ? shot.slice(NODE_OF.length) : 'nginx';
  const node = findNodeOf(stage.log, pod, frame.moment);
  const plot = stage.plots.get(node ?? '');
  let crop: ChapterView['crop'] = isNodeShot(shot) ? (plot ? 'node' : 'whole') : shot;
  // The camera stays at the laptop until the Pod enters the API server.
  if (crop === 'kubectl' && frame.outgoing) crop = 'laptop';

  const origin: Point = crop === 'node' && plot ? plot.at : [0, 0, 0];
  const pointAt = (x: number, y: number): Point => sideways(shifted(origin, 0, 0, -y / RISE), x);
  const [left, top, right, bottom] = CROPS[crop];
  const isSmall = width < 560 || height < 280;
  const smallestFont = crop === 'node' || crop === 'laptop' ? 16 : 14;
  const fontSize = isSmall ? 13 : Math.round(Math.max(smallestFont, Math.min(width / 62, height / 34)));
  // The margin has the database's table, and below that the last node or the rejected Pods.
  const tableWidth = crop === 'whole' ? fontSize * estimateTableWidth(stage, isSmall) : 0;
  const margin = tableWidth || (crop === 'admission' && !isSmall) ? Math.max(tableWidth, width / 4) : 0;
  const screen = { left: 0, top: 0, right: width - margin, bottom: height };
  const camera = fitCamera([pointAt(left, top), pointAt(right, bottom)], screen);
  return { chapter, width, height, crop, followed: { pod, node }, isSmall, fontSize, camera };
}
