/** The scene about watches: which components get a copy of the new object, and what goes on while one is stopped. */
import { SCHEDULER } from '../../../../explain/story/interventions/intervention.ts';
import { type ScreenPoint, shifted } from '../../shapes/projection.ts';
import { inPlot } from '../floor-plan.ts';
import type { Label } from '../labels.ts';
import { type Plot, plotOf, type Station } from '../layout.ts';
import { statusOf } from './cast.ts';
import { actorFor } from './control-plane.ts';
import { type Direction, type SceneContext, serverLabel, verdictLabel } from './direction.ts';
import { drawOlderPod } from './older-pod.ts';
import { sandboxIn } from './on-nodes.ts';
import { busyShot, STORED_LABEL_ANCHOR, STORED_SHOT } from './watcher-scenes.ts';

export function watch(context: SceneContext): Direction {
  const { cast, moment, state } = context;
  const { layout, story, plot = layout.plots[0] as Plot } = cast;
  const { scheduler, controllers, plots } = layout;
  const actor = actorFor(cast, 0);
  const hasOutage = state.stopped.size > 0 || moment.isShown('wake');
  const olderLabel = drawOlderPod(context);
  // Hide the scheduler's node scores, which a later scene introduces.
  state.scores = [];

  const labelOf = (station: Station, text: string, offset: ScreenPoint): Label | false => {
    const label = { text, at: shifted(station.at, 0, 26, 70), offset, look: 'loud' } as const;
    if (state.stopped.has(station.id)) return { ...label, tone: 'reader', note: 'stopped' };
    const isRestarted =
      moment.isShown('wake') &&
      (station === scheduler) === story.interventions?.includes(`pause ${SCHEDULER}`);
    if (hasOutage) return isRestarted && { ...label, tone: 'scheduler', note: 'started again' };
    if (station !== actor) return { ...label, tone: 'scheduler', look: undefined, isMinor: true };
    const note = moment.share('copy 0') < 1 ? `watches ${story.owners[0]?.kind ?? 'Pod'}s` : 'gets a copy';
    return { ...label, tone: 'scheduler', note };
  };
  const shownPlots = plots.filter(({ nodes: [name = ''], isSmall }) =>
    hasOutage ? state.nodes[name]?.open : !isSmall,
  );
  const stations = [scheduler, ...controllers, ...shownPlots.map(({ kubelet }) => kubelet)];
  return {
    shot: busyShot(cast),
    crop: [
      shifted(scheduler.at, -90, -60),
      ...STORED_SHOT,
      hasOutage ? inPlot(plot, [150, 215, 0]) : inPlot(plots[0] ?? plot, [20, 80, 20]),
      ...(olderLabel ? [inPlot(plotOf(layout, story.olderPod?.node) ?? plot, [320, 240, 0])] : []),
    ],
    focus: ['server', 'etcd', 'controllers', ...stations.flatMap(({ id }) => [id, `pipe ${id}`])],
    labels: [
      { ...serverLabel, isMinor: true },
      labelOf(
        controllers[0],
        story.owners.length > 0 && !hasOutage ? 'a controller' : 'controllers',
        [-70, -110],
      ),
      labelOf(scheduler, 'scheduler', [-110, -70]),
      yourLabel(context),
      olderLabel,
      !hasOutage && {
        tone: 'kubelet',
        text: 'kubelets',
        note:
          moment.share('copy 0') < 1 ? 'watch their Pods' : actor ? 'no match, no copy' : 'one watch matches',
        at: inPlot(plots[0] ?? plot, [20, 46, 60]),
        offset: [-150, 40],
        look: 'loud',
      },
    ],
  };
}

/** Returns the label for the reader's object: at etcd, or at its node once the Pod is running there. */
function yourLabel(context: SceneContext): Label {
  const { cast, moment } = context;
  const { story, pod, plot, main } = cast;
  const kind = story.owners[0]?.kind;
  const stuck = verdictLabel(context, STORED_LABEL_ANCHOR, [0, -30], `Your ${pod ? 'new Pod' : kind} waits.`);
  if (stuck) return stuck;
  const { status, isReady } = statusOf(pod, moment.now);
  if (plot && main && (isReady || status === 'Completed')) {
    const { at } = sandboxIn(cast, plot).spotOf(main);
    return {
      tone: 'good',
      text: 'your Pod',
      note: `${status} on ${pod?.node}`,
      at,
      offset: [-290, 60],
      look: 'loud',
    };
  }
  const isBound = pod?.boundAt !== undefined && pod.boundAt <= moment.now;
  const note = kind ? 'is stored' : isBound ? `names ${pod.node}` : 'has no node yet';
  return {
    tone: 'server',
    text: `your ${kind ?? 'Pod'}`,
    note,
    at: STORED_LABEL_ANCHOR,
    offset: [0, -30],
    look: 'loud',
  };
}
