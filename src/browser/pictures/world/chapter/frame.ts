/** Computes one frame of a chapter's picture. At time 3.4, three rows have happened, and the next is 40% played. */
import type { ChapterRow } from '../../../../compact/chapters/chapter-log.ts';
import type { ChapterFile } from '../../../../explain/chapters/chapters.ts';
import { clusterAt, type EventOf, rowsOf } from '../../../../explain/chapters/cluster-at.ts';
import { subjectOf } from '../../../../explain/chapters/pod-facts.ts';
import { between, clamp, eased } from '../../clock/motion.ts';
import { type Point, shifted, sideways } from '../../shapes/projection.ts';
import type { Tone } from '../../shapes/tone.ts';
import { DISK, GATES, LAPTOP } from '../layout.ts';
import { wrapForScreen } from '../scenery/outside.tsx';
import { emptyState, type ScoreStack, type WorldState } from '../state.ts';
import { sendCopy } from '../traffic.ts';
import { arcBetween, wayThrough } from '../way.ts';
import { type ChapterFacts, readFacts, type ScoreFacts } from './facts.ts';
import { buildNodeState, sandboxAt } from './runtimes.ts';
import { type ChapterStage, stationOf } from './stage.ts';
import { EFFECT_SHARE } from './timing.ts';
import { barsOf, drawWrite, REJECTED_BARS } from './writes.ts';

export interface ChapterFrame {
  readonly state: WorldState;
  /** The number of the row that's playing, or that has just ended. */
  readonly moment: number;
  /** The Pod that kubectl is sending, or that it's about to send at time 0. */
  readonly outgoing: EventOf<'sent'> | undefined;
  /** How many of `GATES` have admitted the write. A binding, a status or a deletion skips the hooks. */
  readonly passedGates: number;
  /** The facts to label. They change when the playing row takes effect. */
  readonly facts: ChapterFacts;
  readonly hasEffect: boolean;
  /** The command's rows that have taken effect, unless their events are hidden. */
  readonly shownRows: readonly ChapterRow[];
  readonly lastRow: ChapterRow | undefined;
}

export const KEYBOARD: Point = shifted(LAPTOP, 80, 60, 8);
const MAX_DOCUMENTS = 5;
const POINTS_PER_BRICK = 10;
const MAX_BRICKS = 7;
const BRICK_HEIGHT = 15;

export function buildChapterFrame(
  stage: ChapterStage,
  time: number,
  edited: readonly ChapterFile[],
  hidesEvent = false,
  factsAt?: number,
): ChapterFrame {
  const { log } = stage;
  const rows = rowsOf(log);
  const moment = clamp(Math.ceil(time), 0, rows.length);
  const share = moment ? clamp(time - moment + 1) : 0;
  const row = rows[moment - 1];
  const command = log.commands.find((each) => !row || each.rows.includes(row));
  // A run can end with commands that have no rows, such as `kubectl get pods`.
  const typed = time >= rows.length ? log.commands.at(-1) : command;
  const isShown = (each: ChapterRow | undefined): boolean =>
    !hidesEvent && each?.event !== undefined && (each.event.type !== 'curl' || typed === command);
  const event = isShown(row) ? row?.event : undefined;
  const next = row ? event : rows.find(isShown)?.event;
  const outgoing = next?.type === 'sent' ? next : undefined;
  const [before, now] = [readFacts(log, Math.max(0, moment - 1)), readFacts(log, moment)];
  const after = factsAt ? readFacts(log, factsAt, moment) : now;
  const effectAt = event?.type === 'runtime' || event?.type === 'scored' ? 0.3 : EFFECT_SHARE;
  const hasEffect = share >= effectAt;
  const facts = hasEffect || factsAt ? after : before;
  const played = command?.rows.slice(0, row ? command.rows.indexOf(row) + Number(hasEffect) : 0) ?? [];
  const shownRows = played.filter(isShown);

  const state = emptyState();
  state.screen = wrapForScreen(typed?.line ?? '');
  if (stage.chapters.some(({ part, file }) => part === 'scheduler' && edited.includes(file)))
    state.readers.add('scheduler');
  state.scores = buildStacks(
    facts.scoring?.scores ?? facts.nodes.map(() => ({ points: 0 })),
    state.readers.has('scheduler') ? 'reader' : 'scheduler',
    event?.type === 'scored' && hasEffect ? between(share, effectAt, 0.95) : 1,
  );
  for (const { id } of facts.stopped.flatMap((part) => stationOf(stage, part) ?? [])) state.stopped.add(id);
  for (const [index, node] of (event?.type === 'runtime' ? after : facts).nodes.entries())
    state.nodes[node.name] = buildNodeState(before.nodes[index] ?? node, node, share);
  drawDocuments(state, facts);

  const travel = between(share, 0, effectAt);
  if (outgoing) drawWrite(state, stage, { event: outgoing, earlier: [], isNew: true, share: travel });
  else if (event?.type === 'curl') drawCurl(state, stage, event, travel);
  else if (event?.type === 'runtime') drawRuntimeCall(state, stage, event, share);
  else if (event?.type === 'watched') drawCopy(state, stage, event, facts, travel);
  else if (event?.type === 'scored') state.awake.scheduler = 1;
  else if (event && !('part' in event)) {
    const { pods, events } = clusterAt(log, moment - 1);
    const isNew = !pods.has(subjectOf(event)) && ('pod' in event || event.object.kind === 'Pod');
    drawWrite(state, stage, { event, earlier: events, isNew, share: travel });
  }
  const isPodWrite = event?.type === 'stored' ? event.object.kind === 'Pod' : event?.type !== 'deleted';
  const passedGates = isPodWrite && state.roads.kubectl ? GATES.filter((u) => u < state.checkedTo).length : 0;
  return { state, moment, outgoing, passedGates, facts, hasEffect, shownRows, lastRow: shownRows.at(-1) };
}

/** Draws a watch event on its way down a pipe. It comes to rest on the watcher's roof. */
function drawCopy(
  state: WorldState,
  stage: ChapterStage,
  event: EventOf<'watched'>,
  { pods }: ChapterFacts,
  share: number,
): void {
  const watcher = stationOf(stage, event.to);
  const pod = pods.find(({ metadata }) => metadata.name === event.pod);
  const bars = pod && event.change !== 'DELETED' ? barsOf(pod) : REJECTED_BARS;
  if (watcher)
    sendCopy(state, watcher, { key: 'copy', cargo: { shape: 'copy', bars }, share, isLit: true, pile: 0 });
}

/** Builds stacks that shrink to fit. If there are negative scores, the lowest one is at ground level. */
function buildStacks(scores: readonly Pick<ScoreFacts, 'points'>[], tone: Tone, grown: number): ScoreStack[] {
  const values = scores.map(({ points = 0 }) => clamp(points, -1e300, 1e300));
  const ground = Math.min(0, ...values);
  const perBrick = Math.max(POINTS_PER_BRICK, (Math.max(...values) - ground) / MAX_BRICKS);
  return scores.map(({ points }, index) => {
    const count = points === undefined ? 0 : Math.min(MAX_BRICKS, ((values[index] ?? 0) - ground) / perBrick);
    return {
      isRefused: points === undefined,
      isCordoned: false,
      bricks: Array.from({ length: Math.ceil(count) }, (_, brick) => ({
        height: BRICK_HEIGHT * Math.min(1, count - brick),
        tone,
        landed: between(grown * (MAX_BRICKS + 1), brick, brick + 2),
      })),
    };
  });
}

/** Draws the stored Pods on the database. */
function drawDocuments(state: WorldState, facts: ChapterFacts): void {
  const pods = facts.pods.slice(-MAX_DOCUMENTS);
  for (const [index, pod] of pods.entries()) {
    const at = sideways(DISK, (index - (pods.length - 1) / 2) * Math.min(44, 110 / pods.length));
    state.movers.push({
      key: `stored ${index}`,
      at,
      cargo: { shape: 'document', bars: barsOf(pod) },
      size: 0.85,
    });
  }
}

function drawRuntimeCall(
  state: WorldState,
  { plots }: ChapterStage,
  event: EventOf<'runtime'>,
  share: number,
): void {
  const [plot, node] = [plots.get(event.node), state.nodes[event.node]];
  // A container exits by itself, and the kubelet isn't told.
  if (!plot || !node || event.action === 'exit') return;
  state.awake[plot.kubelet.id] = 1;
  state.nodes[event.node] = { ...node, turns: share };
}

/** Draws curl's request and the answer. They go straight to the node and back, past the API server. */
function drawCurl(
  state: WorldState,
  { plots }: ChapterStage,
  { node = '', pod, result }: EventOf<'curl'>,
  share: number,
): void {
  const plot = plots.get(node);
  if (!plot) return;
  const target = sandboxAt(plot, state.nodes[node], pod);
  const street = plot.at[1] + plot.depth + 10;
  // Go around the first node to reach another one, or the request would seem to pass through a kubelet.
  const way =
    plot.at[0] === 0
      ? arcBetween(KEYBOARD, shifted(target, -26, -8, 14), -10)
      : wayThrough(
          [
            KEYBOARD,
            [-24, plot.at[1] + 30, 0],
            [-24, street, 0],
            [target[0], street, 0],
            shifted(target, 0, 26),
          ],
          40,
        );
  const [there, back] = [eased(share, 0, 0.5), eased(share, 0.55, 1)];
  const tone = there < 1 ? 'kubectl' : result === 'welcome' ? 'good' : 'bad';
  state.trails.push({ way, share: there, tone });
  state.movers.push({
    key: 'curl',
    at: way.at(there - (1 - 50 / way.length) * back),
    cargo: { shape: 'envelope', tone },
    size: 1.2,
  });
}
