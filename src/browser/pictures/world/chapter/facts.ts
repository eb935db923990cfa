/** Reads the facts that a chapter's picture shows at one moment. The labels and the text alternative share them. */
import type {
  ChapterEvent,
  ChapterLog,
  NodeScore,
  Sandbox,
  Sender,
} from '../../../../compact/chapters/chapter-log.ts';
import type { KubeObject } from '../../../../compact/objects.ts';
import { roomOn } from '../../../../compact/scheduling.ts';
import {
  type ClusterState,
  clusterAt,
  type EventOf,
  rowsOf,
} from '../../../../explain/chapters/cluster-at.ts';
import { subjectOf } from '../../../../explain/chapters/pod-facts.ts';

export interface SandboxFacts extends Sandbox {
  /** Whether the database no longer has the Pod that this sandbox was made for. */
  readonly isOrphan: boolean;
  /** Its slot on the node. It stays there when other sandboxes are removed. */
  readonly place: number;
}

export interface NodeFacts {
  readonly name: string;
  /** For example, `['cordoned', 'room for 2', 'disk=ssd']`. */
  readonly traits: readonly string[];
  readonly isCordoned: boolean;
  readonly images: readonly string[];
  readonly sandboxes: readonly SandboxFacts[];
  /** The sandboxes that the runtime has removed, until others take their places. */
  readonly removed: readonly SandboxFacts[];
  /** Whether the runtime has had a call, even one that it refused. */
  readonly isUsed: boolean;
}

export interface ScoreFacts extends NodeScore {
  /** The node's traits. If its room has changed since it was scored, they say so: `room: 4 → 3`. */
  readonly traits: readonly string[];
  /** Whether the scheduler goes on to bind the Pod to this node. */
  readonly isChosen: boolean;
}

export interface ChapterFacts {
  readonly pods: readonly KubeObject[];
  readonly nodes: readonly NodeFacts[];
  /** The latest rejection of each Pod that kubectl sent or changed, unless kubectl has since stored that Pod. */
  readonly rejected: readonly EventOf<'rejected'>[];
  /** A label with the image that kubectl sent, by the rejected Pod's name. It's empty for a change to a stored Pod. */
  readonly rejectedImages: ReadonlyMap<string, string>;
  readonly hasDroppedStatus: boolean;
  readonly stopped: readonly Sender[];
  /** The scheduler's latest decision, until it stops or sees the next Pod. */
  readonly scoring: { readonly pod: string; readonly scores: readonly ScoreFacts[] } | undefined;
}

const MAX_STACKS = 3;

/** @param scoredBy an earlier moment, whose scoreboard to show */
export function readFacts(log: ChapterLog, moment: number, scoredBy = moment): ChapterFacts {
  const cluster = clusterAt(log, moment);
  const rejected = new Map<string, EventOf<'rejected'>>();
  const rejectedImages = new Map<string, string>();
  let image = '';
  for (const event of cluster.events) {
    if (event.type === 'sent') image = event.image;
    if (!('by' in event) || event.by.part !== 'kubectl') continue;
    if (event.type === 'rejected') rejected.set(event.pod, event);
    if (event.type === 'stored') rejected.delete(event.object.metadata.name);
    if (event.type === 'rejected')
      rejectedImages.set(event.pod, cluster.pods.has(event.pod) ? '' : `image: ${image}`);
  }
  return {
    pods: [...cluster.pods.values()],
    nodes: log.initialNodes.map(({ metadata }) => readNode(cluster, metadata.name)),
    rejected: [...rejected.values()],
    rejectedImages,
    hasDroppedStatus: cluster.events.some(({ type }) => type === 'status-dropped'),
    stopped: cluster.stopped,
    scoring: readScoring(log, scoredBy, cluster),
  };
}

/** Returns the node on which an event happens, if it happens on one. */
function siteOf(event: ChapterEvent): string | undefined {
  if ('node' in event) return event.node;
  return 'by' in event ? event.by.node : 'to' in event ? event.to.node : undefined;
}

/**
 * Returns the node to show for a Pod at a moment: the one that's acting on it, or one that has its sandbox.
 * Otherwise, it's the last node that had to do with the Pod, or the first that will.
 */
export function findNodeOf(
  log: ChapterLog,
  pod: string,
  moment: number,
  { nodes }: ChapterFacts,
): string | undefined {
  const events = rowsOf(log).map(({ event }) => (event && subjectOf(event) === pod ? event : undefined));
  const current = events[moment - 1];
  const named = events.map(
    (event) => event && (siteOf(event) ?? ('object' in event ? event.object.spec?.nodeName : undefined)),
  );
  const latest = named.slice(0, moment).findLast(Boolean) ?? named.find(Boolean);
  const hosts = nodes.filter(({ sandboxes }) => sandboxes.some((sandbox) => sandbox.pod === pod));
  const host = hosts.find(({ name }) => name === latest) ?? hosts[0];
  return (current && siteOf(current)) ?? host?.name ?? latest;
}

function readNode(cluster: ClusterState, name: string): NodeFacts {
  let sandboxes: SandboxFacts[] = [];
  /** The latest sandbox in each place. */
  const places: SandboxFacts[] = [];
  for (const event of cluster.events) {
    if (event.type !== 'runtime' || event.node !== name) continue;
    const old = sandboxes;
    let free = 0;
    while (old.some(({ place }) => place === free)) free++;
    sandboxes = event.contents.sandboxes.map((sandbox) => {
      // Compare addresses, because a deleted Pod's sandbox has the same name as its replacement's.
      const { place = free++ } = old.find(({ address }) => address === sandbox.address) ?? {};
      return { ...sandbox, place, isOrphan: cluster.orphans.has(sandbox.address) };
    });
    for (const sandbox of sandboxes) places[sandbox.place] = sandbox;
  }
  return {
    name,
    traits: readTraits(cluster, name),
    isCordoned: cluster.nodes.get(name)?.spec?.unschedulable ?? false,
    images: cluster.runtimes.get(name)?.images ?? [],
    sandboxes,
    removed: places.filter(({ place }) => sandboxes.every((each) => each.place !== place)),
    isUsed: cluster.runtimes.has(name),
  };
}

function readTraits({ nodes, pods }: ClusterState, name: string, scoredPods = pods): string[] {
  const node = nodes.get(name);
  if (!node) return ['deleted'];
  const disk = node.metadata.labels?.disk;
  const room = roomOn(node, [...pods.values()]);
  const scoredRoom = roomOn(node, [...scoredPods.values()]);
  return [
    node.spec?.unschedulable && 'cordoned',
    node.spec?.taints?.length && 'tainted',
    room !== scoredRoom ? `room: ${scoredRoom} → ${room}` : room > 0 ? `room for ${room}` : 'no room',
    disk ? `disk=${disk}` : undefined,
  ].filter((trait) => typeof trait === 'string');
}

function readScoring(log: ChapterLog, moment: number, cluster: ClusterState): ChapterFacts['scoring'] {
  const events = rowsOf(log).map(({ event }) => event);
  const index = events
    .slice(0, moment)
    .findLastIndex(
      (event) =>
        event?.type === 'scored' ||
        (event?.type === 'watched' && event.to.part === 'scheduler') ||
        (event?.type === 'stopped' && event.part.part === 'scheduler'),
    );
  const scored = events[index];
  if (scored?.type !== 'scored') return undefined;
  const { pods } = clusterAt(log, index);
  const binding = events
    .slice(index)
    .find(
      (event): event is EventOf<'stored'> =>
        event?.type === 'stored' &&
        event.by.part === 'scheduler' &&
        event.object.metadata.name === scored.pod,
    );
  const rank = ({ points }: NodeScore): number => points ?? -Number.MAX_VALUE;
  const best = scored.scores.toSorted((a, b) => rank(b) - rank(a)).slice(0, MAX_STACKS);
  return {
    pod: scored.pod,
    scores: scored.scores
      .filter((score) => best.includes(score))
      .map((score) => ({
        ...score,
        traits: readTraits(cluster, score.node, pods),
        isChosen: score.points !== undefined && score.node === binding?.object.spec?.nodeName,
      })),
  };
}
