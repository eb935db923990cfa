import type { Client } from './client.ts';
import type { Node, Pod } from './objects.ts';
import { pickNode } from './scheduling.ts';

/** Could this node run the Pod at all? */
export function filter(pod: Pod, node: Node): boolean {
  // `room` is the number of Pods that still fit.
  return node.room > 0;
}

/** The node with the most points gets the Pod. */
export function score(pod: Pod, node: Node): number {
  // You can also use node.name, node.labels.disk ('ssd' or
  // 'hdd'), and pod.metadata.labels.team.
  let points = 10 * node.room;
  return points;
}

/** After each change, looks for Pods that have no node. */
export function schedule(api: Client): void {
  api.watch('/pods?watch=true', placePods);
  api.watch('/nodes?watch=true', placePods);

  async function placePods(): Promise<void> {
    for (const pod of await api.list('/pods')) {
      if (pod.spec.nodeName) continue;
      const node = await pickNode(api, pod, filter, score);
      // Write the winner's name into the stored Pod.
      if (node) await api.bind(pod, node);
    }
  }
}
