/**
 * Adds the nodes to a story frame. The Pod that the story follows is drawn in detail, and the others small.
 */
import type { StoryContainer, StoryPod } from '../../../../explain/story/story.ts';
import { between, ease, pop, pulse } from '../../clock/motion.ts';
import { LAYER_PITCH } from '../../shapes/layer.tsx';
import { type Point, shifted } from '../../shapes/projection.ts';
import type { Tone } from '../../shapes/tone.ts';
import {
  type FloorArea,
  imageAt,
  inPlot,
  layOutProcesses,
  middleOf,
  type ProcessSpot,
  placeOf,
  sandboxArea,
} from '../floor-plan.ts';
import { type Plot, plotOf } from '../layout.ts';
import type { NodeState, SmallPod, WorldState } from '../state.ts';
import { arcBetween } from '../way.ts';
import { containerBeatKey } from './beats.ts';
import { type Cast, statusOf } from './cast.ts';
import { containerStateOf, drawProbes } from './containers.ts';
import type { Instant } from './timeline.ts';

const MAX_LAYERS = 8;
const MAX_SMALL_LAYERS = 2;
/** The number of layers to draw for an image that the simulator doesn't know. */
const STAND_IN_LAYERS = 3;
const MAX_VOLUMES = 3;
/** The height of the arc that layers fly along during an image pull. */
const PULL_ARC = 90;

const othersOn = ({ story }: Cast, node: string | undefined): StoryPod[] =>
  story.pods.slice(1).filter((pod) => pod.node === node);

/**
 * Returns the node of the extra Pod that's shown during an outage: one that was already running when the
 * scheduler stopped, or the replacement for an evicted Pod.
 */
const extraPodsNode = ({ story }: Cast): string | undefined =>
  story.olderPod?.node ?? story.aftermath?.replacedOn;

const placesOn = (cast: Cast, node: string | undefined): number =>
  othersOn(cast, node).length + Number(node === extraPodsNode(cast));

/** Draws the extra Pod (see `extraPodsNode`), and returns its position and its node's area. */
export function drawExtraPod(
  state: WorldState,
  cast: Cast,
  look: Pick<SmallPod, 'size' | 'tone' | 'mark'>,
): { plot: Plot; at: Point } | undefined {
  const name = extraPodsNode(cast);
  const plot = plotOf(cast.layout, name);
  if (!name || !plot) return undefined;
  const others = state.nodes[name]?.pods ?? [];
  const place = others.length;
  const pods = [...others, { id: 'extra Pod', place, tray: 1, ...look }];
  const node = (state.nodes[name] = { ...state.nodes[name], open: 1, pods, places: pods.length });
  return { plot, at: inPlot(plot, middleOf(placeOf(plot, name, node, place))) };
}

/** Returns the positions of the kubelets and running Pods on nodes in use, so that labels can avoid them. */
export function spotsOnNodes(state: WorldState, cast: Cast): ProcessSpot[] {
  return Object.entries(state.nodes).flatMap(([name, node]) => {
    const plot = plotOf(cast.layout, name);
    if (!plot || !node.open) return [];
    const places = node.pods.filter(({ size }) => size).map(({ place }) => placeOf(plot, name, node, place));
    return [
      { at: shifted(plot.kubelet.at, 30, 28), radius: 38 },
      ...places.map((place) => ({ at: inPlot(plot, middleOf(place)), radius: place.width / 3 })),
      ...cast.containers
        .filter((_, index) => node.sandbox?.containers[index]?.size)
        .map(sandboxIn(cast, plot).spotOf),
    ];
  });
}

/** Returns the 3D positions of the sandbox and processes of the Pod that the story follows. */
export function sandboxIn(
  cast: Cast,
  plot: Plot,
): { area: FloorArea; pause: ProcessSpot; spotOf(container: StoryContainer): ProcessSpot } {
  const local = sandboxArea({ places: placesOn(cast, cast.pod?.node) });
  const area = { ...local, at: inPlot(plot, local.at) };
  const spots = layOutProcesses(
    area,
    cast.containers.map((container) => ({ isMain: container === cast.main })),
  );
  return {
    area,
    pause: spots.pause,
    spotOf: (container) => spots.containers[cast.containers.indexOf(container)] ?? spots.pause,
  };
}

/** Picks the few volumes that there's room to draw, unmounted ones first. */
export const visibleVolumesOf = ({ volumes }: StoryPod): StoryPod['volumes'] =>
  volumes
    .toSorted((a, b) => Number(b.mountedAt === undefined) - Number(a.mountedAt === undefined))
    .slice(0, MAX_VOLUMES);

export const isToken = ({ name }: { name: string }): boolean => name.startsWith('kube-api-access');

export function drawNodes(state: WorldState, cast: Cast, moment: Instant): void {
  const { story, pod } = cast;
  const times = {
    open: story.pods.map(({ heardAt }) => heardAt),
    tray: story.pods.map(({ sandbox }) => sandbox.askedAt),
    start: story.pods.map(
      ({ containers }) => containers.find(({ name }) => name === cast.main?.name)?.runs[0]?.startedAt,
    ),
  };
  const startKey = cast.main && containerBeatKey('start', cast.main);
  const pullKey = cast.main && containerBeatKey('pull', cast.main);
  for (const { name } of story.nodes) {
    const first = story.pods.findIndex(({ node }) => node === name);
    if (first < 0) continue;
    const pods = othersOn(cast, name).map((other, place): SmallPod => {
      const index = story.pods.indexOf(other);
      const started = moment.shareAmong(startKey, times.start, index);
      const look = lookOf(other, moment.now, started > 0);
      const size = look.tone === 'bad' ? 1 : pop(between(started, 0.7, 1));
      return { id: other.name, place, tray: moment.shareAmong('tray', times.tray, index), size, ...look };
    });
    const node: NodeState = {
      open: moment.shareAmong('open', times.open, first),
      pods,
      places: placesOn(cast, name),
    };
    const pulls = story.pods.map(
      ({ containers }) => containers.find((each) => each.name === cast.main?.name)?.pull,
    );
    const pulled = moment.shareAmong(
      pullKey,
      pulls.map((pull) => (pull?.failed ? undefined : pull?.to)),
      first,
    );
    const plot = plotOf(cast.layout, name);
    if (!plot || !cast.main) state.nodes[name] = node;
    else if (pod && name === pod.node)
      state.nodes[name] = { ...node, ...drawFollowedPod(state, cast, moment, pod, plot) };
    else
      state.nodes[name] = {
        ...node,
        images: plot.nodes.length > 1 ? [] : [drawImagePull(state, plot, cast.main, 0, pulled)],
      };
  }
}

/** Returns a small Pod's color and icon. It's green once it runs, unless its STATUS says otherwise. */
function lookOf(pod: StoryPod, now: number, hasStarted: boolean): Pick<SmallPod, 'tone' | 'mark'> {
  const { status, isReady, isFailing } = statusOf(pod, now);
  if (isFailing) return { tone: 'bad', mark: 'cross' };
  if (status === 'Completed') return { tone: 'quiet', mark: 'tick' };
  if (pod.containers.some(({ isStandIn }) => isStandIn)) return { tone: 'runtime', mark: undefined };
  return !hasStarted || (status === 'Running' && !isReady)
    ? { tone: 'runtime', mark: 'waiting' }
    : { tone: 'good', mark: 'tick' };
}

function drawFollowedPod(
  state: WorldState,
  cast: Cast,
  moment: Instant,
  pod: StoryPod,
  plot: Plot,
): Partial<NodeState> {
  const { share, isShown } = moment;
  const obstacle = share('verdict') > 0 ? cast.story.verdict?.obstacle : undefined;
  const images = cast.images.map((container, index) => {
    const { pull } = cast.containers.find(({ image }) => image === container.image) ?? container;
    const puller = cast.containers.find((each) => each.pull === pull) ?? container;
    const pulled = share(containerBeatKey('pull', puller), pull?.to, 1);
    const asked =
      index === 0
        ? Math.max(share(containerBeatKey('ask', puller)), between(pulled, 0, 0.1))
        : between(pulled, 0, 0.3);
    const isRefused = pull?.failed === true && pulled > 0;
    // Keep the dotted trail after the pull only for the first container's image, or if the pull failed.
    const stays = (puller === cast.containers[0] || isRefused) && isShown(containerBeatKey('pull', puller));
    if (asked > 0 && (stays || pulled < 1))
      state.trails.push({
        way: arcBetween(inPlot(plot, shifted(imageAt(index), 0, 0, 20)), plot.pull.at(0), PULL_ARC),
        share: asked,
        tone: isRefused ? 'bad' : 'runtime',
      });
    if (isRefused)
      state.movers.push({
        key: 'refused',
        at: shifted(plot.pull.at(0), 0, 0, 18),
        cargo: { shape: 'badge', tone: 'bad', mark: 'cross' },
        size: 1.2 * pop(pulled),
      });
    return drawImagePull(state, plot, puller, index, isRefused ? 0 : pulled);
  });
  const containers = cast.containers.map((container) => containerStateOf(cast, moment, container));
  for (const container of cast.containers)
    drawProbes(state, moment, container, plot, sandboxIn(cast, plot).spotOf(container));
  const [tray, cable] = [
    share('tray', pod.sandbox.askedAt),
    pod.usesHostNetwork ? 0 : share('cable', pod.sandbox.cabledAt),
  ];
  return {
    turns: tray + cable + containers.reduce((sum, { files, cgroup }) => sum + files + cgroup, 0),
    images,
    volumes: visibleVolumesOf(pod).map((volume) => ({
      mounted: volume.mountedAt === undefined ? 0 : share('mount', volume.mountedAt),
      isToken: isToken(volume),
      isMissing: volume.mountedAt === undefined && obstacle === 'volume',
    })),
    sandbox: {
      tray,
      cable,
      pause: share('pause', pod.sandbox.readyAt),
      isMissing: obstacle === 'sandbox' || obstacle === 'volume',
      containers,
    },
  };
}

/** Draws an image's layers in flight from the registry. Returns how many have landed, and their color. */
function drawImagePull(
  state: WorldState,
  plot: Plot,
  container: StoryContainer,
  index: number,
  share: number,
): { layers: number; tone: Tone } {
  const all = container.isStandIn ? STAND_IN_LAYERS : container.pull?.layers.length || 1;
  const count = Math.min(all, index === 0 ? MAX_LAYERS : MAX_SMALL_LAYERS);
  const tone = container.isReaders ? 'reader' : container.isStandIn ? 'quiet' : 'runtime';
  const flight = Math.min(1, 2.2 / (count + 1));
  let layers = 0;
  for (let layer = 0; layer < count; layer++) {
    const start = count > 1 ? ((1 - flight) * layer) / (count - 1) : 0;
    const flown = share >= 1 ? 1 : between(share, start, start + flight);
    const target: Point = inPlot(plot, shifted(imageAt(index), 0, 0, layer * LAYER_PITCH));
    if (flown >= 1) layers++;
    else if (flown > 0)
      state.movers.push({
        key: `layer ${plot.kubelet.id} ${index} ${layer}`,
        at: arcBetween(plot.pull.at(0), target, PULL_ARC).at(ease(flown)),
        cargo: { shape: 'layer', tone },
        size: index === 0 ? 1 + 0.5 * pulse(flown) : 0.5,
      });
  }
  return { layers, tone };
}
