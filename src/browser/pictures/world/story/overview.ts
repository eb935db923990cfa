/** The two pictures of the whole story: the title, which names the parts, and the poster, which numbers the scenes. */

import type { StoryScene } from '../../../../programs/story/story.ts';
import { timeWords } from '../../../../programs/time-words.ts';
import { type Point, shifted } from '../../shapes/projection.ts';
import { wholeShot } from '../camera.ts';
import { inPlot } from '../floor-plan.ts';
import type { Label } from '../labels.ts';
import { ETCD, GATES, plotOf, scoreAt } from '../layout.ts';
import { decisionOf, reportsIn } from './beats.ts';
import { type Cast, controllerOf } from './cast.ts';
import { actorFor, leaveSlip, slipOn } from './control-plane.ts';
import { type Direction, serverLabel, type Take, verdictLabel } from './direction.ts';
import { sandboxIn } from './on-nodes.ts';
import { posterLinesOf } from './poster-lines.ts';
import { drawRequest, proxyOn } from './request.ts';

type Overview = Omit<Take, 'scene'>;

/** Leaves one thing on each road that was used. */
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

export function title(take: Overview): Direction {
  const { cast } = take;
  const { layout, story, main, plot } = cast;
  leaveTraces(take);
  const [first, last] = [layout.plots[0], layout.plots.findLast(({ isSmall }) => !isSmall)];
  const stuck = story.scenes.find(({ state }) => state === 'stuck');
  const spot = plot && main && sandboxIn(cast, plot).spotOf(main);
  const below = spot && shifted(spot.at, 0, spot.radius * 1.4, 2);
  const startedAt = main?.runs[0]?.startedAt;
  const small = layout.plots.find(({ isSmall }) => isSmall);
  return {
    shot: wholeShot(layout),
    hasKey: true,
    labels: [
      {
        tone: 'kubectl',
        text: 'your laptop',
        at: [-300, 66, -24],
        offset: [0, 24],
        look: 'plain',
        isMinor: true,
      },
      serverLabel,
      {
        tone: 'server',
        text: 'etcd',
        note: 'stores the objects',
        at: [ETCD + 26, 92, 50],
        offset: [story.owners.length ? 110 : 60, story.owners.length ? -50 : -76],
      },
      {
        tone: 'scheduler',
        text: 'scheduler',
        note: 'picks a node',
        at: shifted(layout.scheduler.at, 0, 26, 60),
        offset: [-80, -92],
      },
      {
        tone: 'scheduler',
        text: 'controllers',
        note: story.owners.length ? 'write the Pods' : 'have no work here',
        at: shifted(layout.controllers[0].at, 0, 26, 66),
        offset: [story.owners.length ? -100 : -56, -76],
        isMinor: true,
      },
      first && {
        tone: 'kubelet',
        text: 'kubelet',
        note: 'one on each node',
        at: inPlot(first, [20, 50, 56]),
        offset: [-126, 76],
      },
      last && {
        tone: 'quiet',
        text: 'nodes',
        note: 'run the Pods',
        at: inPlot(last, [200, last.depth, 10]),
        offset: [50, 66],
        isMinor: true,
      },
      small && {
        tone: 'quiet',
        text: small.nodes[0] ?? '',
        at: inPlot(small, [90, 60, 46]),
        offset: [10, -62],
        isMinor: true,
      },
      registryLabel(cast),
      stuck
        ? verdictLabel(take, placeOf(cast, stuck), [-20, 90])
        : below &&
          startedAt !== undefined && {
            tone: main.isStandIn ? 'runtime' : 'good',
            text: main.name,
            note: `started after ${timeWords(startedAt)}`,
            at: below,
            offset: plot === first ? [-26, 122] : [-190, 130],
            look: 'loud',
          },
    ],
  };
}

export function poster(take: Overview): Direction {
  const { cast, state, moment } = take;
  leaveTraces(take);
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
    hasKey: true,
    labels: [...numbers, { ...serverLabel, isMinor: true }, { ...registryLabel(cast), isMinor: true }],
  };
}

/** Where in the world a scene takes place. */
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
