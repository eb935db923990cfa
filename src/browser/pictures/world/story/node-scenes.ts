/** The camera and labels for the story's scenes on the Pod's node: sandbox, image pull and process. */
import type { StoryContainer, StoryWrite } from '../../../../explain/story/story.ts';
import { formatCount } from '../../../../explain/wording/format-count.ts';
import { between, ease } from '../../clock/motion.ts';
import { type Point, shifted } from '../../shapes/projection.ts';
import { blockCorners } from '../camera.ts';
import { CONTAINERD, imageAt, inPlot, volumeAt } from '../floor-plan.ts';
import type { Label } from '../labels.ts';
import { NODE_SIZE, type Plot } from '../layout.ts';
import { arcBetween } from '../way.ts';
import { containerBeatKey, reportsIn } from './beats.ts';
import { containerStateOf, currentRunOf, EXEC_AT, isKilled, setupProgressOf } from './containers.ts';
import { leaveSlip } from './control-plane.ts';
import { type Direction, type SceneContext, verdictLabel } from './direction.ts';
import { isToken, sandboxIn, visibleVolumesOf } from './on-nodes.ts';
import { kubeletsWithPods } from './watcher-scenes.ts';

const FLOOR_SHOT: readonly Point[] = [
  [0, 20, 0],
  [10, 215, -10],
  [250, 215, 0],
  [236, 20, 96],
  [50, 46, 140],
];

const nodeShot = (plot: Plot): Point[] => [
  ...blockCorners(plot.at, ...NODE_SIZE),
  inPlot(plot, [50, 46, 150]),
  inPlot(plot, [10, -80, 0]),
];

/** Draws the kubelet's latest finished status write in this scene at `at`, and returns that write. */
export function drawLastReport(
  { cast, scene, moment, state }: SceneContext,
  at: Point,
): StoryWrite | undefined {
  const write = reportsIn(cast, scene).findLast((each) => moment.share(each) >= 1);
  if (write) leaveSlip(state, cast, write, at);
  return write;
}

function reportLabel(context: SceneContext, plot: Plot): Label | undefined {
  const at = inPlot(plot, [28, -62, -10]);
  const write = drawLastReport(context, at);
  const status = context.cast.pod?.statuses.find((each) => each.at === write?.storedAt)?.status;
  return (
    write && {
      tone: 'kubelet',
      text: status ?? 'its progress',
      note: 'written back',
      at: shifted(at, 0, 0, 24),
      offset: [-20, -54],
      isMinor: true,
    }
  );
}

export function sandbox(context: SceneContext, plot: Plot): Direction {
  const { cast, moment } = context;
  const { share } = moment;
  const { area, pause } = sandboxIn(cast, plot);
  const volumes = cast.pod ? visibleVolumesOf(cast.pod) : [];
  const unmounted = volumes.filter(({ mountedAt }) => mountedAt === undefined);
  const missing =
    unmounted.find(({ name }) => cast.story.verdict?.quote?.includes(`"${name}"`)) ?? unmounted[0];
  const isStopped = context.state.nodes[cast.pod?.node ?? '']?.isRuntimeDown;
  const hasCable = !cast.pod?.usesHostNetwork && share('cable') >= 1;
  const volume = inPlot(plot, shifted(volumeAt(0), 9, 2, 6));
  return {
    shot: nodeShot(plot),
    focus: [plot.kubelet.id],
    labels: [
      {
        tone: 'quiet',
        text: cast.pod?.node ?? '',
        at: inPlot(plot, [30, 215, -10]),
        offset: [-50, 40],
        look: 'plain',
        isMinor: true,
      },
      {
        tone: 'kubelet',
        text: 'kubelet',
        note: share('tray') > 0 ? 'asks for a sandbox' : 'waits for the volumes',
        at: inPlot(plot, [20, 40, 40]),
        offset: [-70, 120],
      },
      {
        tone: isStopped ? 'reader' : 'runtime',
        text: 'containerd',
        note: isStopped ? 'stopped' : undefined,
        look: isStopped ? 'loud' : undefined,
        at: inPlot(plot, shifted(CONTAINERD, 38, 6, 36)),
        offset: [20, -76],
      },
      reportLabel(context, plot),
      !missing &&
        share('mount') > 0.5 && {
          tone: 'kubelet',
          text: volumes.every(isToken) ? 'volume' : 'volumes',
          at: volume,
          offset: [76, -14],
          isMinor: true,
        },
      share('tray') > 0.5 &&
        share('verdict') === 0 && {
          tone: 'runtime',
          text: 'the sandbox',
          note: hasCable ? cast.pod?.ip : undefined,
          at: shifted(area.at, area.width * 0.64, 34, 2),
          look: 'loud',
        },
      share('pause') > 0.5 && {
        tone: 'quiet',
        text: 'pause',
        note: 'holds its namespaces',
        isMinor: true,
        at: shifted(pause.at, -9, -4, 8),
        offset: [-70, 120],
      },
      missing
        ? verdictLabel(context, volume, [130, 30], `waits for the volume ${missing.name}`)
        : verdictLabel(context, shifted(area.at, area.width / 2, 40), [0, 0], 'There’s no sandbox.'),
    ],
  };
}

export function image(context: SceneContext, plot: Plot): Direction {
  const { cast, moment, scene, state } = context;
  const { registry } = cast.layout;
  const container = scene.state === 'stuck' ? cast.main : cast.containers[0];
  const place = Math.max(
    0,
    cast.images.findIndex((each) => each.image === container?.image),
  );
  const layers = container?.pull?.layers ?? [];
  const megabytes = (layers.reduce((sum, { bytes }) => sum + bytes, 0) / 1e6).toFixed(1);
  const pulled = container ? moment.share(containerBeatKey('pull', container), container.pull?.to) : 0;
  const isAsked =
    container !== undefined && (moment.share(containerBeatKey('ask', container)) > 0.6 || pulled > 0);
  const landed = state.nodes[cast.pod?.node ?? '']?.images?.[place]?.layers ?? 0;
  const isStopped = state.stopped.has('registry');
  const shot = [
    inPlot(plot, [90, 20, 100]),
    inPlot(plot, [208, 44, 170]),
    ...blockCorners(shifted(registry, -10, 0, -34), 130, 110, 70),
  ];
  const result = container?.isStandIn
    ? { text: 'a stand-in', note: 'We don’t have this image.' }
    : layers.length
      ? { text: formatCount(layers.length, 'layer'), note: `${megabytes} MB` }
      : { text: 'already here' };
  return {
    shot: [...shot, inPlot(plot, [0, 20, 110]), inPlot(plot, [10, 215, -20]), shifted(registry, 200, 100)],
    crop: shot,
    focus: ['registry', ...kubeletsWithPods(cast)],
    labels: [
      {
        tone: isStopped ? 'reader' : 'runtime',
        text: 'registry',
        note: isStopped ? 'stopped' : 'outside the cluster',
        at: shifted(registry, -22, 70, -24),
        offset: [-66, 14],
        look: isStopped ? 'loud' : 'plain',
      },
      {
        tone: 'runtime',
        text: 'containerd',
        at: inPlot(plot, shifted(CONTAINERD, 22, 8, 38)),
        offset: [10, -84],
        isMinor: true,
      },
      reportLabel(context, plot),
      isAsked && {
        tone: 'runtime',
        text: container.image,
        at: plot.pull.at(0),
        offset: [-150, 10],
        isCode: true,
      },
      pulled > 0 &&
        pulled < 1 &&
        !container?.isStandIn &&
        layers.length > 1 && {
          tone: 'runtime',
          text: `${landed} of ${formatCount(layers.length, 'layer')}`,
          at: inPlot(plot, shifted(imageAt(place), 0, 0, 56)),
          offset: [-60, -66],
          look: 'loud',
        },
      (pulled >= 1 || !container?.pull) &&
        !container?.pull?.failed && {
          tone: 'runtime',
          ...result,
          at: inPlot(plot, shifted(imageAt(place), 0, 0, place ? 8 : 7 * Math.min(8, layers.length))),
          offset: [-60, -66],
          look: 'loud',
        },
      verdictLabel(context, shifted(plot.pull.at(0), 12, 0, 18), [120, -70]),
    ],
  };
}

function processLabel(context: SceneContext, plot: Plot, container: StoryContainer): Label | false {
  const { cast, moment } = context;
  const { at, radius } = sandboxIn(cast, plot).spotOf(container);
  const { run, started, exited, exitCode } = currentRunOf(moment, container);
  const ending = exited > 0.5 ? `exited with ${exitCode}${run ? ' again' : ''}` : undefined;
  if (container === cast.main ? setupProgressOf(moment, container).process === 0 : started < 0.2)
    return false;
  if (container !== cast.main) {
    const role = container.isReaders
      ? 'your sidecar'
      : container.role === 'init'
        ? 'init container'
        : container.name;
    return {
      tone: container.isReaders ? 'reader' : 'quiet',
      text: role,
      note: ending,
      at: shifted(at, -6, 8, 10),
      offset: [70, 170],
    };
  }
  const isRunc = run === 0 && started < EXEC_AT;
  const { tone } = containerStateOf(cast, moment, container);
  const notes = [
    ending,
    moment.share('revive') > 0.5 && `started again, at ${cast.story.aftermath?.ip}`,
    isKilled(moment) && 'killed',
    isRunc && 'It isn’t your program yet.',
    run > 0 && 'started again',
    container.role === 'init' && 'The others wait for it.',
    container.isStandIn && 'a stand-in for your program',
  ];
  const note = notes.find(Boolean) || 'an ordinary process';
  return {
    tone,
    text: isRunc ? 'a bare process' : container.name,
    note,
    at: shifted(at, radius * 0.4, radius * 0.3, radius * 1.9),
    offset: [170, -90],
    look: 'loud',
  };
}

export function process(context: SceneContext, plot: Plot): Direction {
  const { cast, moment, state } = context;
  const { spotOf } = sandboxIn(cast, plot);
  const main = state.nodes[cast.pod?.node ?? '']?.sandbox?.containers.find(({ isMain }) => isMain);
  const { at, radius } = spotOf(cast.main as StoryContainer);
  const setup = setupProgressOf(moment, cast.main as StoryContainer);
  const { started, run } = currentRunOf(moment, cast.main as StoryContainer);
  const runc =
    run > 0 || moment.share('verdict') > 0 ? 0 : setup.runc * (1 - between(started, EXEC_AT + 0.2, 1));
  const bench = shifted(at, -66, 8);
  if (runc > 0)
    state.movers.push({
      key: 'runc',
      at: arcBetween(inPlot(plot, shifted(CONTAINERD, 28, 25, 36)), bench, 30).at(ease(setup.runc)),
      cargo: { shape: 'runc', tone: 'quiet' },
      size: runc,
    });
  return {
    shot: FLOOR_SHOT.map((point) => inPlot(plot, point)),
    crop: [inPlot(plot, [20, 190, -10]), inPlot(plot, [250, 215, 0]), inPlot(plot, [208, 30, 80])],
    focus: [plot.kubelet.id],
    labels: [
      runc > 0.5 && {
        tone: 'quiet',
        text: 'runc',
        note: started > 0 ? 'exits' : 'sets it up',
        at: shifted(bench, -8, 0, 26),
        offset: [-70, -30],
      },
      Boolean(main?.files) && {
        isMinor: started > 0,
        tone: 'runtime',
        text: 'the image’s layers',
        note: 'become its files',
        at: inPlot(
          plot,
          shifted(imageAt(0), 0, -8, 7 * (state.nodes[cast.pod?.node ?? '']?.images?.[0]?.layers ?? 0)),
        ),
        offset: [-10, -62],
      },
      (main?.walls ?? 0) > 0.5 && {
        tone: 'kubectl',
        text: 'Linux namespaces',
        note: 'limit what it can see',
        at: shifted(at, -radius, radius * 1.5, 8),
        offset: [-10, 120],
      },
      (main?.cgroup ?? 0) > 0.5 && {
        tone: 'runtime',
        text: 'cgroup',
        note: cast.main?.hasMemoryLimit ? 'limits its memory' : 'measures CPU and memory',
        at: shifted(at, radius * 0.9, radius * 0.8, radius * 1.3),
        offset: [150, 60],
      },
      ...cast.containers.map((container) => processLabel(context, plot, container)),
      verdictLabel(context, shifted(at, 0, radius, 8), [130, 110]),
    ],
  };
}
