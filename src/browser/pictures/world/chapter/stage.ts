/** The parts of a chapter's picture that don't change during a run: what exists, and where. */
import type { ChapterLog, Sender } from '../../../../compact/chapters/chapter-log.ts';
import { type ClusterChapter, clusterChapters } from '../../../../explain/chapters/chapters.ts';
import { clusterAt, eventsOfType } from '../../../../explain/chapters/cluster-at.ts';
import { type Point, sideways } from '../../shapes/projection.ts';
import type { FloorArea } from '../floor-plan.ts';
import { buildStation, buildWorldLayout, FLOOR, type Plot, type Station, type Writer } from '../layout.ts';

export interface ChapterStage {
  readonly log: ChapterLog;
  /** The chapters whose files ran. */
  readonly chapters: readonly ClusterChapter[];
  readonly hasAdmission: boolean;
  readonly kubectl: Writer;
  readonly scheduler: Station | undefined;
  /** Each node's plot, by the node's name. A machine stays if its Node is deleted. */
  readonly plots: ReadonlyMap<string, Plot>;
  readonly hasKubelets: boolean;
  /** The length of the longest name of a stored object. */
  readonly longestName: number;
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
export const STACK_GAP = 130;
export const stackAt = (index: number): Point => sideways([4, -424, FLOOR], index * STACK_GAP);

export function buildStage(log: ChapterLog): ChapterStage {
  const chapters = clusterChapters.slice(0, log.fileCount);
  const parts = new Set(chapters.map(({ part }) => part));
  const { kubectl, plots, end } = buildWorldLayout(log.initialNodes.map(({ metadata }) => metadata));
  const scheduler = parts.has('scheduler')
    ? buildStation('scheduler', 'scheduler', [360, -350, FLOOR], 480, -190)
    : undefined;
  const hasKubelets = parts.has('kubelet');
  return {
    log,
    chapters,
    hasAdmission: parts.has('server'),
    kubectl,
    scheduler,
    plots: new Map(plots.flatMap((plot) => plot.nodes.map((name) => [name, plot] as const))),
    hasKubelets,
    longestName: Math.max(
      0,
      ...eventsOfType(clusterAt(log), 'stored').map(({ object }) => object.metadata.name.length),
    ),
    writers: [
      parts.has('kubectl') ? kubectl : [],
      scheduler ?? [],
      hasKubelets ? plots.map(({ kubelet }) => kubelet) : [],
    ].flat(),
    end,
  };
}

/** Returns the scheduler's tower or a kubelet's. kubectl has none. */
export const stationOf = (
  { scheduler, plots }: ChapterStage,
  { part, node = '' }: Sender,
): Station | undefined => (part === 'scheduler' ? scheduler : plots.get(node)?.kubelet);
