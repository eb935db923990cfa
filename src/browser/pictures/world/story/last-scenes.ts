/** The camera and labels for the story's last two scenes: the status report, and a request to the Pod. */
import type { StoryContainer } from '../../../../explain/story/story.ts';
import { formatClusterTime } from '../../../../runtime/format-time.ts';
import { between, ease, pop } from '../../clock/motion.ts';
import { type Point, shifted } from '../../shapes/projection.ts';
import { inPlot } from '../floor-plan.ts';
import { truncateLabel } from '../labels.ts';
import { LAPTOP, type Plot, plotOf } from '../layout.ts';
import type { ScreenLine } from '../state.ts';
import { containerBeatKey, probesOf } from './beats.ts';
import { statusOf } from './cast.ts';
import { containerStateOf } from './containers.ts';
import { slipOn } from './control-plane.ts';
import { type Direction, type SceneContext, serverLabel, verdictLabel } from './direction.ts';
import { drawLastReport } from './node-scenes.ts';
import { drawExtraPod, sandboxIn } from './on-nodes.ts';
import { clientOn, drawRequest, proxyOn } from './request.ts';
import { busyShot, kubeletsWithPods, STORED_LABEL_ANCHOR, STORED_SHOT } from './watcher-scenes.ts';

const LAPTOP_SHOT: readonly Point[] = [
  shifted(LAPTOP, -8, 0, 104),
  shifted(LAPTOP, 140, 0, 124),
  shifted(LAPTOP, 0, 110, -10),
  [-30, 90, 0],
];

/** Where the reader clicks to disconnect a node. Every kubelet's path to the API server passes this point. */
export const ROAD_CUT: Point = [-42, 74, 0];

/** Draws the ending on the laptop, where `kubectl get pods` and `curl` are typed, and returns its labels. */
function drawLaptopEnding({ cast, moment, state }: SceneContext, plot: Plot): Direction['labels'] {
  const { story, pod } = cast;
  const { share } = moment;
  const { status = '', isReady } = statusOf(pod, moment.now);
  const typed = (key: string, lines: readonly string[]): ScreenLine[] =>
    lines.flatMap((line, index) => {
      const done = between(share(key), (0.6 * index) / lines.length, (0.6 * (index + 1)) / lines.length);
      return done > 0 ? { text: line.slice(0, Math.ceil(done * line.length)) } : [];
    });
  const [hasStatus, hasPage] = [share('get') > 0.7, share('visit') > 0.7];
  const name = truncateLabel(pod?.name ?? '', 8);
  if (share('get') > 0)
    state.screen = [
      ...typed('get', ['$ kubectl get pods']),
      ...(hasStatus
        ? [{ text: `${name}  ${pod?.statuses.at(-1)?.ready}  ${status}`, tone: 'good' } as const]
        : []),
      ...typed('visit', [`$ kubectl exec ${name}`, '  -- curl localhost']),
      ...(hasPage ? [{ text: story.page ?? '', tone: 'good' } as const] : []),
    ];
  return [
    hasStatus && {
      tone: isReady ? 'good' : 'quiet',
      text: status,
      note: 'says the stored Pod',
      at: shifted(LAPTOP, 134, 0, 72),
      offset: [130, -70],
      look: hasPage ? undefined : 'loud',
    },
    hasPage && {
      tone: 'good',
      text: story.page ?? '',
      note: `says ${cast.main?.name} itself`,
      at: shifted(LAPTOP, 20, 0, 28),
      offset: [-20, 250],
      look: 'loud',
    },
    share('home') >= 1 && {
      tone: 'kubelet',
      text: `${plot.nodes[0]}’s connection`,
      at: shifted(ROAD_CUT, 0, 30),
      offset: [-20, 70],
    },
  ];
}

/**
 * Draws the ending in which the node is disconnected and the stored Pod goes stale, and returns its labels.
 */
function drawDisconnectedEnding(
  { cast, moment, state }: SceneContext,
  plot: Plot,
  below: Point,
): Direction['labels'] {
  const { at = 0, noticedAt = 0, evictedAt = 0, status = '' } = cast.story.aftermath ?? {};
  const isEvicted = moment.share('evict') >= 1;
  const size = 1.6 * pop(between(moment.share('cut'), 0, 0.5));
  state.movers.push({ key: 'cut', at: ROAD_CUT, cargo: { shape: 'barrier', tone: 'bad' }, size });
  const replacement = isEvicted && drawExtraPod(state, cast, { size: 1, tone: 'runtime', mark: 'waiting' });
  return [
    serverLabel,
    {
      tone: 'server',
      text: 'The stored Pod',
      note: isEvicted
        ? `says ${status} after ${formatClusterTime(evictedAt - at)}`
        : `still says ${statusOf(cast.pod, moment.now).status}`,
      at: STORED_LABEL_ANCHOR,
      offset: [0, -28],
      look: 'loud',
    },
    moment.share('notice') >= 1 && {
      tone: 'bad',
      text: `${cast.pod?.node} is NotReady`,
      note: `after ${formatClusterTime(noticedAt - at)}`,
      at: inPlot(plot, [20, 50, 56]),
      offset: [-130, 50],
      look: 'loud',
    },
    {
      tone: 'good',
      text: cast.main?.name ?? '',
      note: statusOf(cast.pod, moment.now).isReady ? 'keeps running' : undefined,
      at: below,
      offset: [10, 80],
      look: 'loud',
      isMinor: Boolean(replacement),
    },
    replacement && {
      tone: 'runtime',
      text: 'its replacement',
      at: replacement.at,
      offset: [60, 80],
      look: 'loud',
    },
  ];
}

export function report(context: SceneContext, plot: Plot): Direction {
  const { cast, moment } = context;
  const slip = slipOn(plot.kubelet);
  const write = drawLastReport(context, slip);
  const main = cast.main as StoryContainer;
  const { at, radius } = sandboxIn(cast, plot).spotOf(main);
  const below = shifted(at, 0, radius * 1.4, 2);
  const probe = probesOf(main).findLast(
    (_, index) => moment.share(containerBeatKey('probe', main, index)) >= 1,
  );
  const { status } = statusOf(cast.pod, moment.now);
  const replacedOn = plotOf(cast.layout, cast.story.aftermath?.replacedOn);
  const toLaptop = moment.share('home');
  const direction = {
    shot: busyShot(cast),
    crop: [
      [-60, 150, 0],
      [-50, 0, 90],
      ...STORED_SHOT,
      shifted(below, 0, 0, -90),
      ...(replacedOn ? [inPlot(replacedOn, [250, 215, 0])] : []),
    ],
    move: { shot: LAPTOP_SHOT, share: ease(toLaptop) },
    focus: ['kubectl', 'roads', 'server', 'etcd', (replacedOn ?? plot).kubelet.id, ...kubeletsWithPods(cast)],
  } as const;
  if (toLaptop > 0) return { ...direction, labels: drawLaptopEnding(context, plot) };
  if (moment.share('cut') > 0) return { ...direction, labels: drawDisconnectedEnding(context, plot, below) };
  return {
    ...direction,
    hasCard: true,
    labels: [
      serverLabel,
      write && {
        tone: 'kubelet',
        text: write.says,
        note: 'a write to the API server',
        at: shifted(slip, -4, 4),
        offset: [-40, 96],
        look: 'loud',
        isCode: true,
      },
      write && {
        tone: 'server',
        text: 'The stored Pod',
        note: `now says ${status}`,
        at: STORED_LABEL_ANCHOR,
        offset: [0, -28],
        look: 'loud',
      },
      probe && {
        tone: probe.passed ? 'good' : 'bad',
        text: `${probe.probe} probe`,
        note: probe.passed ? 'passes' : 'fails',
        at: shifted(at, 8, 6, radius * 3.6),
        offset: [100, -40],
      },
      verdictLabel(context, below, [10, 80]) || {
        tone: containerStateOf(cast, moment, main).tone,
        text: main.name,
        at: below,
        offset: [10, 80],
      },
    ],
  };
}

export function request(context: SceneContext, plot: Plot): Direction {
  const { cast, moment, state } = context;
  const { request } = cast.story;
  const { share } = moment;
  const from = plotOf(cast.layout, request?.fromNode) ?? plot;
  const way = drawRequest(state, cast, moment);
  const proxy = proxyOn(from);
  const isAnswered = request?.outcome === 'answered';
  return {
    shot: [...busyShot(cast), shifted(proxy, -240, 90)],
    focus: [
      'server',
      'etcd',
      'controllers',
      'controller-0',
      'controller-1',
      from.kubelet.id,
      ...kubeletsWithPods(cast),
    ],
    labels: [
      { ...serverLabel, note: share('route') >= 1 ? 'never sees the request' : undefined },
      share('list') > 0 && {
        tone: 'scheduler',
        text: 'A controller',
        note: 'lists the ready Pods',
        at: shifted(cast.layout.controllers[0].at, 0, 26, 60),
        offset: [-110, -44],
        isMinor: true,
      },
      {
        tone: 'kubelet',
        text: 'kube-proxy',
        note: share('rule') >= 1 ? 'turns the list into a rule' : 'watches Services',
        at: shifted(proxy, 16, 14, 20),
        offset: [150, 0],
      },
      request &&
        share('ask') > 0.5 && {
          tone: 'kubectl',
          text: `${request.address}:${request.port}`,
          note: `the Service ${request.service}`,
          at: clientOn(from),
          offset: [110, 70],
          isCode: true,
        },
      way &&
        isAnswered &&
        share('route') >= 1 && {
          tone: 'good',
          text: 'The Pod answers',
          note: `on port ${request.targetPort}`,
          at: way.at(1),
          offset: [-90, 120],
          look: 'loud',
        },
      verdictLabel(context, way?.at(1) ?? clientOn(from), [-90, 80]),
    ],
  };
}
