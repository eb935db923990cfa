/** Who and what takes part in a story, and where each of them stands in the world. */
import type { Passage, Story, StoryContainer, StoryPod, Write } from '../../../../explain/story/story.ts';
import { type Layout, layoutOf, type Plot, plotOf, type Station, type Writer } from '../layout.ts';

export interface Cast {
  readonly story: Story;
  readonly layout: Layout;
  /** The Pod that the story follows, and its node's plot. */
  readonly pod: StoryPod | undefined;
  readonly plot: Plot | undefined;
  /** The Pods whose writes and copies are drawn. The others only appear on their nodes. */
  readonly drawnPods: readonly StoryPod[];
  /** The followed Pod's containers that there's room for, in their order. */
  readonly containers: readonly StoryContainer[];
  /** The container that's stuck, or else the first one that isn't an init container. */
  readonly main: StoryContainer | undefined;
  /** One of those containers for each image, with `main` first. */
  readonly images: readonly StoryContainer[];
}

const MOST_PODS = 6;
const MOST_CONTAINERS = 4;
const MOST_IMAGES = 3;

export function castOf(story: Story): Cast {
  const { pods, nodes, verdict } = story;
  const [pod] = pods;
  const layout = layoutOf(
    nodes.map(({ name, isControlPlane }) => ({
      name,
      isSmall: isControlPlane && !pods.some(({ node }) => node === name),
      isFollowed: name === pod?.node,
    })),
  );
  const all = pod?.containers ?? [];
  const main = all.find(({ name }) => name === verdict?.container) ?? all.find(({ role }) => role === 'main');
  const wanted = [main, all[0], ...all.filter(({ isReaders }) => isReaders), ...all];
  const shown = [...new Set(wanted.filter((container) => container !== undefined))].slice(0, MOST_CONTAINERS);
  return {
    story,
    layout,
    pod,
    plot: plotOf(layout, pod?.node),
    drawnPods: pods.slice(0, MOST_PODS),
    containers: all.filter((container) => shown.includes(container)),
    main,
    images: shown
      .filter((one) => shown.find(({ image }) => image === one.image) === one)
      .slice(0, MOST_IMAGES),
  };
}

/** The tower of an owner's controller. */
export const controllerOf = ({ layout }: Cast, owner: number): Station =>
  layout.controllers[owner % 2 ? 1 : 0];

/** The station of a watcher, by its name in the story. */
export function stationOf(cast: Cast, name: string): Station | undefined {
  if (name === 'scheduler') return cast.layout.scheduler;
  if (name.startsWith('kubelet/')) return plotOf(cast.layout, name.slice('kubelet/'.length))?.kubelet;
  const owner = cast.story.owners.findIndex(({ controller }) => controller === name);
  return owner < 0 ? undefined : controllerOf(cast, owner);
}

export const writerOf = (cast: Cast, { by }: Write): Writer | undefined =>
  by === 'kubectl' ? cast.layout.kubectl : stationOf(cast, by);

export const writesTo = ({ story }: Cast, pod: StoryPod | undefined): Write[] =>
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

/** The index of the gate that rejected a request. */
export function rejectingGateOf(passage: Passage | undefined): number | undefined {
  // A timeout comes from etcd, behind the gates.
  if (passage?.status === 504) return undefined;
  const gate = passage?.gates.findIndex(({ outcome }) => outcome === 'rejected') ?? -1;
  return gate < 0 ? undefined : gate;
}
