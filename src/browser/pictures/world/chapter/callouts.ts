/** Chooses what a chapter's picture labels. The most important callouts come first, and get the best spots. */
import type { KubeObject } from '../../../../compact/objects.ts';
import { CHAPTER_FILES, type ChapterFile } from '../../../../explain/chapters/chapters.ts';
import { type Point, RISE, shifted } from '../../shapes/projection.ts';
import { MACHINE_HEIGHT } from '../../shapes/small-node.tsx';
import { onScreen, type ScreenBox } from '../camera.ts';
import { CONTAINERD, inPlot, middleOf, placeOf } from '../floor-plan.ts';
import { truncateLabel } from '../labels.ts';
import { DISK, ETCD, GATES, LAPTOP, NODES_V } from '../layout.ts';
import { signAt, TOWER_TOP } from '../scenery/api-server.tsx';
import type { ScoreStack } from '../state.ts';
import {
  describeAnswer,
  formatContainer,
  formatImage,
  formatNode,
  formatStatus,
  formatTeam,
} from './describe.ts';
import { type ChapterFrame, KEYBOARD } from './frame.ts';
import { type Callout, type PlacedCallout, placeCallouts } from './place-callouts.ts';
import { lookOf, sandboxAt } from './runtimes.ts';
import {
  ADMISSION_GATES,
  type ChapterStage,
  type ChapterView,
  PLATFORM,
  rejectedAt,
  STACK_SCALE,
  stackAt,
} from './stage.ts';

import { stopOf } from './writes.ts';

type Shown = ChapterStage & ChapterFrame & ChapterView;

export function layOutCallouts(
  stage: ChapterStage,
  frame: ChapterFrame,
  view: ChapterView,
  edited: readonly ChapterFile[],
): PlacedCallout[] {
  const shown = { ...stage, ...frame, ...view };
  const scores = labelScores(shown);
  const files = labelFiles(shown, edited);
  const nodes = labelNodes(shown);
  const callouts = [
    ...(view.chapter === 3 ? scores : []),
    ...files,
    labelDatabase(shown),
    ...nodes.filter(({ isEssential }) => isEssential),
    ...labelLastEvent(shown),
    ...labelRejections(shown),
    ...nodes.filter(({ isEssential }) => !isEssential),
    ...labelServer(shown),
    ...labelNodeParts(shown),
    ...(view.chapter === 5 && !view.isSmall ? scores : []),
  ];
  return placeCallouts(callouts, view, findObstacles(shown));
}

const shorten = (text: string, { isSmall }: ChapterView, length: number): string =>
  truncateLabel(text, isSmall ? length : length + 4);

/** Shortens a Pod's name in the middle, because similar names tend to differ at the end. */
function formatName(name: string, { isSmall }: ChapterView): string {
  const length = isSmall ? 9 : 12;
  return name.length > length ? `${name.slice(0, length - 4)}…${name.slice(-3)}` : name;
}

function labelFiles(
  { files, chapter, isSmall, scheduler }: Shown,
  edited: readonly ChapterFile[],
): Callout[] {
  const kubelet: Point = [20, NODES_V + 24, 70];
  const places: Record<ChapterFile, Omit<Callout, 'title'>> = {
    'run.ts': { tone: 'kubectl', at: shifted(LAPTOP, 70, 0, 108), gap: [0, -0.9] },
    'admission.ts': {
      tone: 'server',
      ...(chapter === 2
        ? { at: signAt(3), gap: [-1.6, -3.1], isHeading: true }
        : { at: [GATES[3], 60, 14], gap: [0, 0] }),
    },
    'scheduler.ts': {
      tone: 'scheduler',
      at: shifted(scheduler?.roof ?? DISK, 30, 14, -10),
      gap: [0.8, -0.1],
    },
    'sync.ts': { tone: 'kubelet', at: kubelet, gap: [-0.8, files.includes('report.ts') ? -1.5 : -0.1] },
    'report.ts': { tone: 'kubelet', at: kubelet, gap: [-0.8, 0] },
  };
  return files.flatMap((file) => {
    const isNewest = file === CHAPTER_FILES[chapter - 1];
    const isEdited = edited.includes(file);
    if (isSmall && chapter > 2 && !isNewest && !isEdited) return [];
    const tone = isEdited ? 'reader' : places[file].tone;
    return { ...places[file], title: file, file, tone, isLoud: isNewest || isEdited, isEssential: isNewest };
  });
}

/** Returns the fields of a stored Pod that a chapter is about. */
function columnsOf({ chapter, isSmall }: ChapterView): ((pod: KubeObject) => string)[] {
  if (chapter === 1) return isSmall ? [formatStatus] : [formatImage, formatStatus];
  if (chapter === 2) return isSmall ? [formatTeam] : [formatTeam, formatImage];
  if (chapter === 3) return [formatTeam, formatNode];
  return isSmall ? [chapter === 4 ? formatNode : formatStatus] : [formatNode, formatStatus];
}

function databaseGapOf({ chapter, isSmall }: ChapterView): Callout['gap'] {
  if (chapter === 2) return [0.1, 1.2];
  if (chapter === 3) return [0, isSmall ? 4.5 : 3.5];
  return [chapter === 4 && isSmall ? -0.1 : 2, -0.1];
}

function labelDatabase(shown: Shown): Callout {
  const { facts, lastRow } = shown;
  const columns = columnsOf(shown);
  const written = lastRow?.event?.type === 'stored' ? lastRow.event.object : undefined;
  return {
    title: 'database',
    notes: facts.pods.length ? [] : ['no Pods'],
    rows: facts.pods.map((pod) => ({
      cells: [
        formatName(pod.metadata.name, shown),
        ...columns.map((format) => truncateLabel(format(pod), 17)),
      ],
      isCurrent: pod === written,
    })),
    tone: 'server',
    at: [ETCD, 40, 14],
    gap: databaseGapOf(shown),
    isEssential: true,
  };
}

function labelNodes(shown: Shown): Callout[] {
  const { chapter, facts, plots, lastRow, isSmall } = shown;
  if (chapter === 2 || chapter === 3) return [];
  const event = lastRow?.event;
  return facts.nodes.flatMap(({ name, traits, sandboxes }, index) => {
    const plot = plots.get(name);
    if (!plot) return [];
    const isBusy = sandboxes.length > 0;
    const current =
      event?.type === 'runtime' && event.node === name
        ? sandboxes.findLast(({ pod }) => pod === event.pod)
        : undefined;
    return {
      title: name,
      aside: isSmall && !isBusy ? '' : truncateLabel(traits.join(', '), 16),
      rows: sandboxes.map((sandbox) => ({
        cells: [
          formatName(sandbox.pod, shown),
          sandbox.isOrphan ? (isSmall ? 'left behind' : 'deleted, still here') : formatContainer(sandbox),
        ],
        tone: lookOf(sandbox).tone,
        isCurrent: sandbox === current,
      })),
      tone: 'quiet',
      at: inPlot(plot, [130, plot.depth, -4]),
      gap: [0.9, 0.4],
      isEssential: isBusy,
    };
  });
}

/** Names a kubelet and a runtime, in the chapter that introduces them. */
function labelNodeParts({ chapter, isSmall, plots, facts }: Shown): Callout[] {
  const plot = plots.get(facts.nodes.find(({ sandboxes }) => sandboxes.length)?.name ?? '');
  if (chapter !== 4 || isSmall || !plot) return [];
  return [
    { title: 'kubelet', tone: 'kubelet', at: plot.kubelet.roof, gap: [-0.1, -1.2] },
    { title: 'runtime', tone: 'runtime', at: inPlot(plot, shifted(CONTAINERD, 30, 10, 50)), gap: [0, -1.2] },
  ];
}

const stackPointAt = (index: number, height: number): Point =>
  shifted(stackAt(index), 19 * STACK_SCALE, 19 * STACK_SCALE, height * STACK_SCALE);

const heightOf = (stack: ScoreStack | undefined): number =>
  stack?.bricks.reduce((top, { height }) => top + height, MACHINE_HEIGHT + (stack.isRefused ? 10 : 0)) ?? 0;

/** Formats points in a few characters, such as `33.33` or `1.2e9`. */
function formatPoints(points: number): string {
  if (`${points}`.length <= 6) return `${points}`;
  const rounded = `${Number(points.toPrecision(4))}`;
  return rounded.length <= 7 ? rounded : points.toExponential(1).replace(/\.0|\+/g, '');
}

function labelScores(shown: Shown): Callout[] {
  const {
    facts: { scoring },
    state,
    chapter,
  } = shown;
  if (chapter === 3 && !shown.scheduler)
    return [{ title: 'no scheduler', tone: 'quiet', at: middleOf(PLATFORM), gap: [0, 0] }];
  if (!scoring) return [];
  const isEssential = chapter === 3;
  const fits = scoring.scores.some(({ points }) => points !== undefined);
  return [
    ...scoring.scores.flatMap(({ node, points, traits, isChosen }, index): Callout[] => {
      const tone = points === undefined ? 'bad' : isChosen ? 'good' : 'quiet';
      const title = points === undefined ? 'no' : formatPoints(points);
      const total: Callout = {
        title,
        tone,
        isLoud: isChosen,
        at: stackPointAt(index, heightOf(state.scores[index]) + 18),
        gap: [0, -0.15],
        isEssential,
      };
      if (!isEssential) return [total];
      const notes = traits.map((trait) => truncateLabel(trait, 8));
      return [
        total,
        {
          title: truncateLabel(node, 8),
          notes,
          tone,
          at: stackPointAt(index, -22),
          gap: [0, 0.15],
          isEssential,
        },
      ];
    }),
    {
      title: `${fits ? 'points' : 'no node'} for ${formatName(scoring.pod, shown)}`,
      tone: fits ? 'scheduler' : 'bad',
      ...(isEssential
        ? { at: stackPointAt(1, Math.max(0, ...state.scores.map(heightOf)) + 18), gap: [0, -2.1] }
        : { at: stackPointAt(1, -22), gap: [0, 0.15] }),
      isHeading: true,
      isEssential,
    },
  ];
}

function labelRejections(shown: Shown): Callout[] {
  const { facts, chapter, isSmall, lastRow } = shown;
  if (!facts.rejected.length) return [];
  const at: Point = lastRow?.event?.type === 'rejected' ? [stopOf(lastRow.event), 14, 14] : rejectedAt(0);
  const rows = facts.rejected.map((event) => ({
    cells: [formatName(event.pod, shown), truncateLabel(event.message, isSmall || chapter > 2 ? 20 : 36)],
    isCurrent: event === lastRow?.event,
  }));
  return [
    {
      title: 'rejected',
      rows,
      tone: 'bad',
      at,
      gap: [1, 0.6],
      isEssential: true,
    },
  ];
}

/** Labels the latest event, unless a table already shows its result. */
function labelLastEvent(shown: Shown): Callout[] {
  const { lastRow, plots, state, chapter, isSmall } = shown;
  const event = lastRow?.event;
  const title = shorten(lastRow?.words ?? '', shown, 26);
  if (event?.type === 'mutated')
    return [
      { title, tone: 'server', isLoud: true, at: [GATES[ADMISSION_GATES.mutate], 56, 30], gap: [0.8, 0.8] },
    ];
  if (event?.type === 'deleted')
    return [{ title, tone: 'bad', isLoud: true, at: [ETCD - 40, 40, 0], gap: [0, 0.8] }];
  if (event?.type !== 'runtime' && event?.type !== 'curl') return [];
  const plot = plots.get(event.node ?? '');
  const sandbox = plot && sandboxAt(plot, state.nodes[event.node ?? ''], event.pod);
  if (event.type === 'runtime') {
    const tone = event.refusal || event.action === 'exit' ? 'bad' : 'runtime';
    return sandbox
      ? [{ title, tone, isLoud: true, at: shifted(sandbox, -24, 0), gap: [-1.5, 0.3], isEssential: !isSmall }]
      : [];
  }
  if (chapter === 2 || chapter === 3) return [];
  const isWelcome = event.result === 'welcome';
  return [
    {
      title: shorten(`${isWelcome ? '' : 'curl: '}${describeAnswer(event)}`, shown, 28),
      notes: event.node ? [`${isWelcome ? 'from' : 'on'} ${event.node}`] : [],
      tone: isWelcome ? 'good' : 'bad',
      isLoud: chapter === 5,
      at: shifted(KEYBOARD, 0, 34),
      // Chapter 4's laptop is outside the picture, so the answer goes below the request's trail.
      gap: [0, chapter === 4 ? 3 : 1.4],
      isEssential: true,
    },
  ];
}

function labelServer({ chapter, files, facts, isSmall }: Shown): Callout[] {
  const callouts: Callout[] = [];
  if (chapter === 1 && facts.hasDroppedStatus)
    callouts.push({
      title: 'status dropped',
      tone: 'bad',
      isLoud: true,
      at: [GATES[3], -56, 96],
      gap: [-0.5, -1],
    });
  if (chapter === 2 && files.includes('admission.ts'))
    for (const [title, gate] of Object.entries(ADMISSION_GATES))
      callouts.push({ title, tone: 'server', at: shifted(signAt(gate), -14, -12, 6), gap: [-0.8, -0.1] });
  if (chapter < 3 || !isSmall)
    callouts.push({ title: 'API server', tone: 'server', at: TOWER_TOP, gap: [0, -0.3] });
  return callouts;
}

/** Returns the areas that callouts must not cover: the database, the laptop, the stacks, kubelets and Pods. */
function findObstacles({ camera, plots, state, chapter, hasKubelets }: Shown): ScreenBox[] {
  const around = (at: Point, side: number, above: number, below: number): ScreenBox => {
    const [x, y] = onScreen(camera, at);
    const { zoom } = camera;
    return { left: x - side * zoom, top: y - above * zoom, right: x + side * zoom, bottom: y + below * zoom };
  };
  return [
    around(DISK, 50, 60, 70),
    around(shifted(LAPTOP, 70, 20), 70, 100, 40),
    ...(chapter === 3
      ? state.scores.map((stack, index) =>
          around(stackPointAt(index, 0), 30, heightOf(stack) * STACK_SCALE * RISE, 10),
        )
      : []),
    ...(hasKubelets ? [...plots] : []).flatMap(([name, plot]) => {
      const node = state.nodes[name];
      const pods = node?.pods.map(({ place }) =>
        around(inPlot(plot, middleOf(placeOf(plot, name, node, place))), 30, 46, 14),
      );
      return [around(plot.kubelet.roof, 34, 10, 60), ...(pods ?? [])];
    }),
  ];
}
