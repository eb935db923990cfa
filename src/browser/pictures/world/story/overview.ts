/**
 * The story's two views of the whole cluster: the title scene, which names the components, and the final
 * poster, which numbers the scenes.
 */

import { type SceneKind, type StoryScene, sceneKinds } from '../../../../explain/story/story.ts';
import { formatClusterTime } from '../../../../runtime/format-time.ts';
import { type Point, shifted } from '../../shapes/projection.ts';
import { wholeShot } from '../camera.ts';
import { CONTAINERD, inPlot } from '../floor-plan.ts';
import type { Label } from '../labels.ts';
import { ETCD, GATES, plotOf, scoreAt } from '../layout.ts';
import { TOWER_TOP } from '../scenery/api-server.tsx';
import { decisionOf, reportsIn } from './beats.ts';
import { type Cast, controllerOf } from './cast.ts';
import { currentRunOf, EXEC_AT } from './containers.ts';
import { actorFor, leaveSlip, slipOn } from './control-plane.ts';
import { type Direction, type SceneContext, serverLabel, verdictLabel } from './direction.ts';
import { sandboxIn } from './on-nodes.ts';
import { posterLinesOf } from './poster-lines.ts';
import { drawRequest, proxyOn } from './request.ts';
import { kubeletsWithPods } from './watcher-scenes.ts';

type Overview = Omit<SceneContext, 'scene'>;

/** Draws one write each from kubectl, the scheduler and the kubelet, so that the still poster shows them. */
function leaveTraces({ cast, state }: Overview): void {
  const { layout, plot, story } = cast;
  const [decision, report] = [decisionOf(cast), reportsIn(cast, { from: 0, to: story.endsAt }).at(-1)];
  if (decision) leaveSlip(state, cast, decision, slipOn(layout.scheduler));
  if (report && plot) leaveSlip(state, cast, report, slipOn(plot.kubelet));
  if (story.passage?.storedAt !== undefined)
    state.movers.push({
      key: 'sent',
      at: [-120, 0, 0],
      cargo: { shape: 'document', bars: ['kubectl', 'kubectl', 'kubectl'] },
      size: 0.8,
    });
}

const registryLabel = ({ layout }: Cast): Label => ({
  tone: 'runtime',
  text: 'registry',
  at: shifted(layout.registry, 120, 120, -24),
  offset: [34, 20],
  look: 'plain',
});

/**
 * The title scene, which plays the whole story. Each part is faded and unlabeled until the Pod gets there.
 */
export function title(context: Overview): Direction {
  const { cast, moment } = context;
  const { layout, story, main, plot } = cast;
  const playing = story.scenes.findIndex(({ id }) => id === moment.playing);
  const scene = story.scenes[playing];
  const has = (kind: SceneKind): boolean =>
    story.scenes.some(
      (each, index) => each.kind === kind && each.state !== 'unreached' && (playing < 0 || index <= playing),
    );
  const stuck = story.scenes.find(({ state }) => state === 'stuck');
  const spot = plot && main && sandboxIn(cast, plot).spotOf(main);
  const hasStarted = main !== undefined && currentRunOf(moment, main).started > EXEC_AT;
  const parts: Partial<Record<SceneKind, readonly string[]>> = {
    send: ['kubectl'],
    check: ['server'],
    store: ['etcd'],
    owners: ['controllers', ...layout.controllers.flatMap(({ id }) => [id, `pipe ${id}`])],
    [story.owners.length > 0 ? 'schedule' : 'watch']: ['scheduler', 'pipe scheduler'],
    bind: kubeletsWithPods(cast).flatMap((id) => [id, `pipe ${id}`]),
    image: ['registry'],
  };
  const named = (kind: SceneKind, label: Label): Label | false =>
    has(kind) && { ...label, look: scene?.kind === kind && !hasStarted ? 'loud' : label.look };
  const isOver = hasStarted && has('report');
  return {
    shot: wholeShot(layout),
    isOverview: true,
    focus: sceneKinds.flatMap((kind) => (has(kind) && parts[kind]) || []),
    labels: [
      verdictLabel(context, stuck ? placeOf(cast, stuck) : TOWER_TOP, [-20, 90]) ||
        (spot &&
          hasStarted && {
            tone: main.isStandIn ? 'runtime' : 'good',
            text: main.name,
            note: `started after ${formatClusterTime(main.runs[0]?.startedAt ?? 0)}`,
            at: shifted(spot.at, 0, spot.radius * 1.4, 2),
            offset: plot === layout.plots[0] ? [-26, 122] : [-190, 130],
            look: 'loud',
          }),
      named('send', {
        tone: 'kubectl',
        text: 'your laptop',
        at: [-300, 66, -24],
        offset: [0, 24],
        look: 'plain',
        isMinor: isOver,
      }),
      named('check', serverLabel),
      named('store', {
        tone: 'server',
        text: 'etcd',
        note: 'stores it',
        at: [ETCD + 26, 92, 50],
        offset: [story.owners.length ? 110 : 70, story.owners.length ? -50 : -76],
      }),
      named('owners', {
        tone: 'scheduler',
        text: 'controllers',
        note: 'write the Pods',
        at: shifted(layout.controllers[0].at, 0, 26, 66),
        offset: [-100, -76],
      }),
      named('schedule', {
        tone: 'scheduler',
        text: 'scheduler',
        note: 'picks a node',
        at: shifted(layout.scheduler.at, 0, 26, 60),
        offset: [-80, -92],
      }),
      plot &&
        moment.share('hear') > 0.6 &&
        named('bind', {
          tone: 'kubelet',
          text: 'kubelet',
          note: `on ${cast.pod?.node}`,
          at: inPlot(plot, [20, 50, 56]),
          offset: [-126, 76],
        }),
      plot &&
        named('sandbox', {
          tone: 'runtime',
          text: 'containerd',
          at: inPlot(plot, shifted(CONTAINERD, 40, 20, 36)),
          offset: [110, -50],
          isMinor: isOver,
        }),
      named('image', { ...registryLabel(cast), isMinor: isOver }),
    ],
  };
}

export function poster(context: Overview): Direction {
  const { cast, state, moment } = context;
  leaveTraces(context);
  drawRequest(state, cast, moment);
  const numbers = posterLinesOf(cast.story)
    .filter(({ scene }) => scene.state !== 'unreached')
    .map(
      ({ scene, number, tone }): Label => ({
        tone,
        text: String(number),
        at: placeOf(cast, scene),
        look: 'number',
      }),
    );
  return {
    shot: wholeShot(cast.layout),
    isOverview: true,
    hasLegend: true,
    labels: [...numbers, { ...serverLabel, isMinor: true }, { ...registryLabel(cast), isMinor: true }],
  };
}

/** Returns the 3D point at which a scene takes place, for its number or its failure label. */
function placeOf(cast: Cast, { kind, owner = 0 }: StoryScene): Point {
  const { layout, plot = layout.plots[0], main } = cast;
  if (kind === 'send') return [-130, 44, 0];
  if (kind === 'check') return [GATES[4] + 20, 72, 8];
  if (kind === 'store') return [ETCD + 44, 108, 76];
  if (kind === 'watch') return (actorFor(cast, 0) ?? layout.scheduler).pipe.at(0.5);
  if (kind === 'owners') return shifted(controllerOf(cast, owner).at, -26, 0, 70);
  if (kind === 'schedule' || !plot) return shifted(scoreAt(2), -10, 76);
  if (kind === 'bind') return plot.kubelet.pipe.at(0.55);
  if (kind === 'image') return plot.pull.at(0.36);
  if (kind === 'report') return [-42, 90, 0];
  if (kind === 'request')
    return shifted(proxyOn(plotOf(layout, cast.story.request?.fromNode) ?? plot), 56, 20);
  const { area, spotOf } = sandboxIn(cast, plot);
  return kind === 'process' && main
    ? shifted(spotOf(main).at, 10, 70)
    : shifted(area.at, -14, area.depth * 0.7);
}
