import type { Client } from '../../../../src/compact/client.ts';
import { hasLabels, type KubeObject } from '../../../../src/compact/objects.ts';
import type { Candidate } from '../../../../src/compact/scheduling.ts';

/** Picks a node for a Pod that has none. */
export async function schedule(api: Client, pod: KubeObject, candidates: Candidate[]): Promise<void> {
  const [best] = candidates
    .filter(({ node }) => hasLabels(node, pod.spec?.nodeSelector))
    .sort((a, b) => b.room - a.room);
  if (best) await api.bind(pod, best.node);
}
