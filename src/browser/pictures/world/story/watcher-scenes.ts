/** The camera and labels for the story's scenes about the controllers, scheduling and binding. */

import type { StoryNode } from '../../../../explain/story/story.ts';
import { insufficientResources } from '../../../../explain/why/messages/refusals.ts';
import { formatCount } from '../../../../explain/wording/format-count.ts';
import { formatClusterTime } from '../../../../runtime/format-time.ts';
import { type Point, shifted, sideways } from '../../shapes/projection.ts';
import { clusterShot } from '../camera.ts';
import { inPlot } from '../floor-plan.ts';
import type { Label } from '../labels.ts';
import { DECK, ETCD, GATES, type Plot, plotOf, scoreAt, TOWER } from '../layout.ts';
import { topOfStack } from '../scenery/deciders.tsx';
import { creationOf, decisionOf } from './beats.ts';
import { type Cast, controllerOf, rejectingGateOf } from './cast.ts';
import { actorFor, leaveSlip, slipOn } from './control-plane.ts';
import { type Direction, type SceneContext, serverLabel, verdictLabel } from './direction.ts';
import { listedNodes } from './scores.ts';
import { webhookLabel } from './server-scenes.ts';
import { TOGETHER_MICROS } from './timeline.ts';

/** The anchor for labels about the stored objects, just above etcd. */
export const STORED_LABEL_ANCHOR: Point = [ETCD, 0, 220];
/** Points that keep the stored objects and their label in view when the picture is cropped for a phone. */
export const STORED_SHOT: readonly Point[] = [
  shifted(STORED_LABEL_ANCHOR, 0, 0, 130),
  sideways(STORED_LABEL_ANCHOR, 130),
];

export const kubeletsWithPods = ({ story, layout }: Cast): string[] => [
  ...new Set(story.pods.flatMap(({ node }) => plotOf(layout, node)?.kubelet.id ?? [])),
];

/** Returns the points that frame the cluster, leaving out an idle control-plane node. */
export const busyShot = ({ layout }: Cast): Point[] =>
  clusterShot({ ...layout, plots: layout.plots.filter(({ isSmall }) => !isSmall) });

export function owners(context: SceneContext): Direction {
  const { cast, moment, scene } = context;
  const { story, layout } = cast;
  const index = scene.owner ?? 0;
  const owner = story.owners[index];
  const creation = creationOf(cast, index + 1);
  const next = actorFor(cast, index + 1);
  const controller = controllerOf(cast, index);
  const count =
    creation?.kind === 'Pod'
      ? story.pods.filter(({ storedAt }) => storedAt < creation.storedAt + TOGETHER_MICROS).length
      : 1;
  const gate = GATES[rejectingGateOf(story.podPassage) ?? -1];
  const isWaiting = moment.share('wait') > 0 && owner && creation;
  return {
    shot: [
      [-60, -190, 0],
      [-50, 90, 0],
      [280, -340, 130],
      [660, -320, 190],
      [ETCD + 110, 80, 170],
      [ETCD, 130, 0],
    ],
    focus: [
      'server',
      'etcd',
      'controllers',
      ...[...layout.controllers, next ?? controller].flatMap(({ id }) => [id, `pipe ${id}`]),
    ],
    hasCard: true,
    labels: [
      ...story.owners.slice(0, 2).map(
        ({ kind }, other): Label => ({
          tone: 'scheduler',
          text: `${kind} controller`,
          note:
            other === index && isWaiting
              ? `waits ${formatClusterTime(creation.sentAt - owner.storedAt)}`
              : undefined,
          at: shifted(controllerOf(cast, other).at, other ? 60 : 0, 26, 50),
          offset: [other ? 124 : -126, -34],
          look: other === index ? 'loud' : undefined,
          isMinor: other !== index,
        }),
      ),
      owner?.makes === 'Pod' && webhookLabel(cast, true),
      !context.state.hasWebhook && {
        tone: 'server',
        text: 'the same checks',
        at: [GATES[1], 62, 8],
        offset: [20, 70],
      },
      creation &&
        moment.share(creation) >= 1 && {
          tone: 'server',
          text: `+ ${formatCount(count, creation.kind)}`,
          at: [ETCD + 50, 37, 190],
          offset: [0, -14],
          look: 'loud',
        },
      next === layout.scheduler &&
        moment.share(`copy ${index + 1}`) >= 1 && {
          tone: 'scheduler',
          text: 'scheduler',
          note: count > 1 ? 'gets a copy of each' : 'gets a copy',
          at: shifted(next.at, 0, 26, 40),
          offset: [-110, -16],
        },
      gate === undefined
        ? verdictLabel(
            context,
            shifted(controller.at, 0, 50, 20),
            [-130, 10],
            `It creates no ${owner?.makes ?? 'Pod'}.`,
          )
        : verdictLabel(context, [gate - 26, 8, DECK + 8], [-90, 110], 'The Pod is never stored.'),
    ],
  };
}

/** Returns a short note on a node: why it was filtered out, or else its soft taint or CPU count. */
function formatNodeNote({ refused, taint, cpu }: StoryNode, isOut: boolean): string {
  if (!isOut || !refused) return taint === 'PreferNoSchedule' ? taint : `${cpu} CPU${cpu === '1' ? '' : 's'}`;
  if (/taint/.test(refused.reason)) return taint ?? 'tainted';
  const [missing] = insufficientResources(refused.reason.split(', '));
  return missing ? `too little ${missing.replace('cpu', 'CPU')}` : refused.plugin;
}

export function schedule(context: SceneContext): Direction {
  const { cast, moment, state } = context;
  const { scheduler } = cast.layout;
  const decision = decisionOf(cast);
  if (decision && moment.isShown(decision) && moment.share(decision) >= 1)
    leaveSlip(state, cast, decision, scheduler.road.at(0.15));
  return {
    shot: [
      [10, -424, 0],
      [20, -256, -10],
      [372, -236, 0],
      [100, -340, 185],
      [312, -308, 190],
    ],
    focus: ['scheduler', 'pipe scheduler'],
    labels: [
      ...listedNodes(cast).flatMap((node, index): Direction['labels'] => {
        const stack = state.scores[index];
        const isOut = stack?.isRefused ?? false;
        const wins = node.name === cast.pod?.node && moment.share('pick') > 0;
        const total = node.total === undefined ? undefined : String(node.total);
        return [
          {
            tone: stack?.isCordoned ? 'reader' : isOut ? 'bad' : 'quiet',
            text: node.name,
            note: stack?.isCordoned ? 'cordoned' : formatNodeNote(node, isOut),
            look: stack?.isCordoned ? 'loud' : undefined,
            isMinor: node.name !== cast.pod?.node && !stack?.isCordoned,
            at: shifted(scoreAt(index), 2, 39),
            offset: [node.isControlPlane ? -30 : 0, 52],
          },
          stack &&
            moment.share('score') >= 1 &&
            (wins || total !== undefined) && {
              tone: wins ? 'good' : 'scheduler',
              text: wins ? `${total ?? 'It'} wins` : (total ?? ''),
              at: shifted(topOfStack(index, stack), 0, 0, 18),
              offset: [0, -16],
              look: wins ? 'loud' : undefined,
              isMinor: !wins,
            },
        ];
      }),
      {
        tone: 'scheduler',
        text: 'scheduler',
        at: shifted(scheduler.at, 14, 56, 4),
        offset: [-10, 76],
        isMinor: state.scores.some(({ isCordoned }) => isCordoned),
      },
      {
        tone: 'scheduler',
        text: 'its copy of the Pod',
        at: shifted(scheduler.roof, 0, 0, 62),
        offset: [0, -16],
        isMinor: true,
      },
      verdictLabel(context, shifted(scoreAt(1), 40, 30, 70), [0, -30], 'No node is left.'),
    ],
  };
}

export function bind(context: SceneContext): Direction {
  const { cast, moment, state } = context;
  const { layout, plot, pod, story } = cast;
  const decision = decisionOf(cast);
  const isWritten = decision !== undefined && moment.share(decision) >= 1;
  const slip = slipOn(layout.scheduler);
  if (isWritten) leaveSlip(state, cast, decision, slip);
  const here = story.pods.filter(
    ({ node, heardAt = Number.NaN }) => node === pod?.node && heardAt < (pod?.heardAt ?? 0) + TOGETHER_MICROS,
  ).length;
  return {
    shot: busyShot(cast),
    crop: [
      shifted(layout.scheduler.roof, 0, 0, 40),
      [-50, -180, 0],
      ...STORED_SHOT,
      inPlot(plot ?? (layout.plots[0] as Plot), [40, 110, 0]),
    ],
    focus: ['scheduler', 'server', 'etcd', ...kubeletsWithPods(cast).flatMap((id) => [id, `pipe ${id}`])],
    hasCard: true,
    labels: [
      {
        tone: 'scheduler',
        text: 'scheduler',
        ...(state.stopped.has('scheduler') && { tone: 'reader', note: 'stopped', look: 'loud' }),
        at: shifted(layout.scheduler.at, 0, 26, 60),
        offset: [-76, -76],
      },
      serverLabel,
      isWritten && {
        tone: 'scheduler',
        text: decision.says,
        note: 'a write to the API server',
        at: shifted(slip, 0, 0, 36),
        offset: [-56, -52],
        look: 'loud',
        isCode: true,
      },
      (isWritten || !decision) && {
        tone: 'server',
        text: 'The stored Pod',
        note: `names ${pod?.node}`,
        at: STORED_LABEL_ANCHOR,
        offset: [0, -26],
        look: 'loud',
      },
      plot &&
        moment.share('hear') >= 1 && {
          tone: 'kubelet',
          text: `kubelet on ${pod?.node}`,
          note: here > 1 ? `gets ${here} copies` : 'gets a copy',
          at: inPlot(plot, [60, 74, 30]),
          offset: [120, 84],
          look: 'loud',
        },
      verdictLabel(context, [TOWER, 70, 20], [60, 90], 'No kubelet watches for this Pod.'),
    ],
  };
}
