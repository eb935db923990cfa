/** The parts of a chapter's picture that don't change during a run: what exists, where, and the camera. */
import type { ChapterLog } from '../../../../compact/chapters/chapter-log.ts';
import { CHAPTER_FILES, type ChapterFile } from '../../../../explain/chapters/chapters.ts';

import { type Point, RISE, sideways } from '../../shapes/projection.ts';
import { type Camera, fitCamera } from '../camera.ts';
import type { FloorArea } from '../floor-plan.ts';
import { buildStation, buildWorldLayout, FLOOR, type Plot, type Station, type Writer } from '../layout.ts';

export interface ChapterStage {
  readonly log: ChapterLog;
  /** The files that ran. */
  readonly files: readonly ChapterFile[];
  readonly kubectl: Writer;
  readonly scheduler: Station | undefined;
  /** Each node's plot, by the node's name. A machine stays if its Node is deleted. */
  readonly plots: ReadonlyMap<string, Plot>;
  readonly hasKubelets: boolean;
  /** The clients that have a road. */
  readonly writers: readonly Writer[];
  /** The largest `u` and `v` of the ground. */
  readonly end: readonly [u: number, v: number];
}

/** Admission's two gates, as indexes into `GATES`. */
export const ADMISSION_GATES = { mutate: 2, validate: 4 } as const;

/** The scheduler's platform and stacks are larger than in the story, so that each stack has room for labels. */
export const PLATFORM: FloorArea = { at: [-10, -430, 0], width: 460, depth: 216 };
export const STACK_SCALE = 1.4;
export const stackAt = (index: number): Point => sideways([6, -417, FLOOR], index * 112);

/** Returns where a rejected Pod comes to rest, beside the API server. */
export const rejectedAt = (index: number): Point => [270 - index * 44, 112, 0];

export function buildStage(log: ChapterLog): ChapterStage {
  const files = CHAPTER_FILES.slice(0, log.fileCount);
  const { kubectl, plots, end } = buildWorldLayout(log.initialNodes.map(({ metadata }) => metadata));
  const scheduler = files.includes('scheduler.ts')
    ? buildStation('scheduler', 'scheduler', [360, -350, FLOOR], 480, -190)
    : undefined;
  const hasKubelets = files.includes('sync.ts');
  return {
    log,
    files,
    kubectl,
    scheduler,
    plots: new Map(plots.flatMap((plot) => plot.nodes.map((name) => [name, plot] as const))),
    hasKubelets,
    writers: [
      files.includes('run.ts') ? kubectl : [],
      scheduler ?? [],
      hasKubelets ? plots.map(({ kubelet }) => kubelet) : [],
    ].flat(),
    end,
  };
}

export interface ChapterView {
  readonly chapter: number;
  readonly width: number;
  readonly height: number;
  /** Whether the picture only has room for the most important labels. */
  readonly isSmall: boolean;
  readonly fontSize: number;
  readonly camera: Camera;
}

/** A part of the picture, in projected coordinates at zoom 1. */
type Crop = readonly [left: number, top: number, right: number, bottom: number];

const WHOLE: Crop = [-310, -460, 1120, 295];

/** What each chapter shows. The crops include room for the labels. */
const CROPS: readonly { wide: Crop; small: Crop }[] = [
  { wide: WHOLE, small: [-290, -450, 1000, 290] },
  { wide: [-90, -450, 900, 50], small: [-60, -440, 760, 60] },
  { wide: [-310, -500, 700, -50], small: [-275, -490, 500, -60] },
  { wide: [-60, -290, 1080, 295], small: [-20, -270, 950, 295] },
  { wide: WHOLE, small: [-290, -440, 1010, 330] },
];

export function buildView(chapter: number, width: number, height: number): ChapterView {
  const isSmall = width < 560 || height < 280;
  const [left, top, right, bottom] = CROPS[chapter - 1]?.[isSmall ? 'small' : 'wide'] ?? WHOLE;
  const shot = [sideways([0, 0, -top / RISE], left), sideways([0, 0, -bottom / RISE], right)];
  const camera = fitCamera(shot, { left: 0, top: 0, right: width, bottom: height });
  const fontSize = isSmall ? 13 : Math.round(Math.max(14, Math.min(width / 62, height / 34)));
  return { chapter, width, height, isSmall, fontSize, camera };
}
