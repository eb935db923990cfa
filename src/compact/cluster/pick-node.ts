import { roomOn } from '../scheduling.ts';
import type { Client } from './client.ts';
import type { Node, Pod } from './objects.ts';

/**
 * Lists the nodes, keeps those that pass `filter`, and returns
 * the one with the highest `score`. The first one wins a tie.
 */
export async function pickNode(
  api: Client,
  pod: Pod,
  filter: (pod: Pod, node: Node) => boolean,
  score: (pod: Pod, node: Node) => number,
): Promise<Node | undefined> {
  const nodes = await listNodes(api);
  const fitting = nodes.filter((node) => filter(pod, node));
  if (fitting.length === 0) return undefined;
  const points = fitting.map((node) => score(pod, node));
  const best = Math.max(...points);
  return fitting[points.indexOf(best)];
}

async function listNodes(api: Client): Promise<Node[]> {
  const pods = await api.list('/pods');
  return (await api.list('/nodes')).map((node) => ({
    name: node.metadata.name,
    labels: node.metadata.labels ?? {},
    room: roomOn(node, pods),
    unschedulable: node.spec?.unschedulable ?? false,
    taints: node.spec?.taints ?? [],
  }));
}
