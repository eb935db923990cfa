/** Picks the Pods, containers and images that the story draws (its "cast"), and lays out the cluster. */
import type {
  Passage,
  Story,
  StoryContainer,
  StoryPod,
  StoryWrite,
} from '../../../../explain/story/story.ts';
import {
  buildWorldLayout,
  type Plot,
  plotOf,
  type Station,
  type WorldLayout,
  type Writer,
} from '../layout.ts';

export interface Cast {
  readonly story: Story;
  readonly layout: WorldLayout;
  /** The Pod that the story follows. `plot` is the ground that its node stands on. */
  readonly pod: StoryPod | undefined;
  readonly plot: Plot | undefined;
  /** The Pods whose writes and watch events are animated. The others only appear on their nodes. */
  readonly drawnPods: readonly StoryPod[];
  /** Up to `MAX_CONTAINERS` of the followed Pod's containers, in the Pod's order. */
  readonly containers: readonly StoryContainer[];
  /** The container that's stuck, or else the first one that isn't an init container. */
  readonly main: StoryContainer | undefined;
  /** One of `containers` for each distinct image, with `main` first. */
  readonly images: readonly StoryContainer[];
}

const MAX_PODS = 6;
const MAX_CONTAINERS = 4;
const MAX_IMAGES = 3;

export function buildCast(story: Story): Cast {
  const { pods, nodes, verdict } = story;
  const [pod] = pods;
  const layout = buildWorldLayout(
    nodes.map(({ name, isControlPlane }) => ({
      name,
      isSmall: isControlPlane && !pods.some(({ node }) => node === name),
      isFollowed: name === pod?.node,
    })),
  );
  const all = pod?.containers ?? [];
  const main = all.find(({ name }) => name === verdict?.container) ?? all.find(({ role }) => role === 'main');
  const wanted = [main, all[0], ...all.filter(({ isReaders }) => isReaders), ...all];
  const shown = [...new Set(wanted.filter((container) => container !== undefined))].slice(0, MAX_CONTAINERS);
  return {
    story,
    layout,
    pod,
    plot: plotOf(layout, pod?.node),
    drawnPods: pods.slice(0, MAX_PODS),
    containers: all.filter((container) => shown.includes(container)),
    main,
    images: shown
      .filter((one) => shown.find(({ image }) => image === one.image) === one)
      .slice(0, MAX_IMAGES),
  };
}

/** Returns the tower that stands for the controller of `story.owners[owner]`. Two towers take turns. */
export const controllerOf = ({ layout }: Cast, owner: number): Station =>
  layout.controllers[owner % 2 ? 1 : 0];

/** Returns a component's tower, given a name such as `scheduler` or `kubelet/node-1`. */
export function stationOf(cast: Cast, name: string): Station | undefined {
  if (name === 'scheduler') return cast.layout.scheduler;
  if (name.startsWith('kubelet/')) return plotOf(cast.layout, name.slice('kubelet/'.length))?.kubelet;
  const owner = cast.story.owners.findIndex(({ controller }) => controller === name);
  return owner < 0 ? undefined : controllerOf(cast, owner);
}

export const writerOf = (cast: Cast, { by }: StoryWrite): Writer | undefined =>
  by === 'kubectl' ? cast.layout.kubectl : stationOf(cast, by);

export const writesTo = ({ story }: Cast, pod: StoryPod | undefined): StoryWrite[] =>
  story.writes.filter(({ kind, name }) => kind === 'Pod' && name === pod?.name);

/** What kubectl's STATUS and READY columns say about a Pod at a time. */
export function statusOf(
  pod: StoryPod | undefined,
  now: number,
): { status: string | undefined; isReady: boolean; isFailing: boolean } {
  const { status, ready = '' } = pod?.statuses.findLast(({ at }) => at <= now) ?? {};
  const [count, all] = ready.split('/');
  return {
    status,
    isReady: status === 'Running' && count === all,
    isFailing: /Err|BackOff|OOM|Invalid/.test(status ?? ''),
  };
}

/** Returns the index of the API server check (gate) that rejected a request, if any. */
export function rejectingGateOf(passage: Passage | undefined): number | undefined {
  // A timeout comes from etcd, after all checks have passed.
  if (passage?.status === 504) return undefined;
  const gate = passage?.gates.findIndex(({ outcome }) => outcome === 'rejected') ?? -1;
  return gate < 0 ? undefined : gate;
}
