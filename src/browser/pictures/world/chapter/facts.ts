/** Reads the facts that a chapter's picture shows at one moment. The labels and the text alternative share them. */
import type { ChapterLog, NodeScore, Sandbox, Sender } from '../../../../compact/chapters/chapter-log.ts';
import type { KubeObject } from '../../../../compact/objects.ts';
import { roomOn } from '../../../../compact/scheduling.ts';
import {
  type ClusterState,
  clusterAt,
  type EventOf,
  eventsOfType,
  rowsOf,
} from '../../../../explain/chapters/cluster-at.ts';

export interface SandboxFacts extends Sandbox {
  /** Whether the database no longer has the Pod that this sandbox was made for. */
  readonly isOrphan: boolean;
}

export interface NodeFacts {
  readonly name: string;
  /** For example, `['cordoned', 'room for 2', 'disk=ssd']`. */
  readonly traits: readonly string[];
  readonly isCordoned: boolean;
  readonly images: readonly string[];
  readonly sandboxes: readonly SandboxFacts[];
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
  /** Each Pod's latest rejection, unless the same client has since stored that Pod. */
  readonly rejected: readonly EventOf<'rejected'>[];
  /** The image that kubectl last sent for each Pod, by the Pod's name. */
  readonly sentImages: ReadonlyMap<string, string>;
  readonly hasDroppedStatus: boolean;
  readonly stopped: readonly Sender[];
  /** The scheduler's latest decision, until it stops or sees the next Pod. */
  readonly scoring: { readonly pod: string; readonly scores: readonly ScoreFacts[] } | undefined;
}

const MAX_STACKS = 3;

export function readFacts(log: ChapterLog, moment: number): ChapterFacts {
  const cluster = clusterAt(log, moment);
  const rejected = new Map<string, EventOf<'rejected'>>();
  for (const event of cluster.events) {
    if (event.type === 'rejected') rejected.set(event.pod, event);
    if (event.type === 'stored' && rejected.get(event.object.metadata.name)?.by.part === event.by.part)
      rejected.delete(event.object.metadata.name);
  }
  return {
    pods: [...cluster.pods.values()],
    nodes: log.initialNodes.map(({ metadata }) => readNode(cluster, metadata.name)),
    rejected: [...rejected.values()],
    sentImages: new Map(eventsOfType(cluster, 'sent').map(({ pod, image }) => [pod, image])),
    hasDroppedStatus: cluster.events.some(({ type }) => type === 'status-dropped'),
    stopped: cluster.stopped,
    scoring: readScoring(log, moment, cluster),
  };
}

/** Returns the node that a Pod is or was bound to at a moment, or else the first node that it will get. */
export function findNodeOf(log: ChapterLog, pod: string, moment: number): string | undefined {
  const nodes = rowsOf(log).map(({ event }) =>
    event?.type === 'stored' && event.object.metadata.name === pod ? event.object.spec?.nodeName : undefined,
  );
  return nodes.slice(0, moment).findLast(Boolean) ?? nodes.find(Boolean);
}

function readNode(cluster: ClusterState, name: string): NodeFacts {
  // Compare addresses, because a deleted Pod's sandbox has the same name as its replacement's.
  let orphans: Sandbox[] = [];
  let sandboxes: Sandbox[] = [];
  const isIn = (list: Sandbox[], { address }: Sandbox): boolean =>
    list.some((each) => each.address === address);
  for (const event of cluster.events) {
    if (event.type === 'deleted' && event.object.kind === 'Pod')
      orphans.push(...sandboxes.filter(({ pod }) => pod === event.object.metadata.name));
    if (event.type !== 'runtime' || event.node !== name) continue;
    sandboxes = event.contents.sandboxes;
    orphans = orphans.filter((orphan) => isIn(sandboxes, orphan));
  }
  return {
    name,
    traits: readTraits(cluster, name),
    isCordoned: cluster.nodes.get(name)?.spec?.unschedulable ?? false,
    images: cluster.runtimes.get(name)?.images ?? [],
    sandboxes: sandboxes.map((each) => ({
      ...each,
      isOrphan: isIn(orphans, each) || !cluster.pods.has(each.pod),
    })),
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
