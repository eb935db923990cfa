/** Reads which Pods take up each node's places, for the experiments' picture and their captions. */
import { roomOn } from '../../compact/scheduling.ts';
import type { ClusterState } from './cluster-at.ts';
import { subjectOf, teamOf } from './pod-facts.ts';

export interface PlacedPod {
  readonly name: string;
  readonly team: string | undefined;
  /** Whether the node still has the Pod, although the database doesn't have it there. */
  readonly isLeftBehind: boolean;
}

export interface NodePlaces {
  readonly name: string;
  readonly disk: string | undefined;
  /** How many Pods the scheduler may put here. */
  readonly size: number;
  /** How many more it may put here. A Pod that's left behind takes up none of this room. */
  readonly room: number;
  /** In the order of their arrival. */
  readonly pods: readonly PlacedPod[];
}

export interface Places {
  readonly nodes: readonly NodePlaces[];
  /** The stored Pods that have no node, or whose node doesn't exist. */
  readonly waiting: readonly PlacedPod[];
}

export function readPlaces(cluster: ClusterState): Places {
  const stored = [...cluster.pods.values()];
  const nodes = [...cluster.nodes].map(([name, node]) => ({
    name,
    disk: node.metadata.labels?.['disk'],
    size: roomOn(node, []),
    room: roomOn(node, stored),
    pods: listPodsOn(name, cluster),
  }));
  const waiting = stored
    .filter(({ spec }) => !cluster.nodes.has(spec?.nodeName ?? ''))
    .map((pod) => ({ name: pod.metadata.name, team: teamOf(pod), isLeftBehind: false }));
  return { nodes, waiting };
}

function listPodsOn(node: string, { events, pods, runtimes }: ClusterState): PlacedPod[] {
  const arrivals = events.filter((event) =>
    event.type === 'stored'
      ? event.object.spec?.nodeName === node
      : event.type === 'runtime' && event.node === node,
  );
  return [...new Set(arrivals.map(subjectOf))].flatMap((name) => {
    const isBound = pods.get(name)?.spec?.nodeName === node;
    const hasSandbox = runtimes.get(node)?.sandboxes.some(({ pod }) => pod === name);
    return isBound || hasSandbox ? { name, team: teamOf(pods.get(name)), isLeftBehind: !isBound } : [];
  });
}
