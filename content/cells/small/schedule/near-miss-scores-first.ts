import type { Client } from '../../../../src/compact/client.ts';
import { hasLabels, type KubeObject } from '../../../../src/compact/objects.ts';
import type { Candidate } from '../../../../src/compact/scheduling.ts';

/** Picks a node for a Pod that has none. */
export async function schedule(api: Client, pod: KubeObject, candidates: Candidate[]): Promise<void> {
  const [best] = candidates.sort((a, b) => b.room - a.room);
  if (best && best.room > 0 && hasLabels(best.node, pod.spec?.nodeSelector)) await api.bind(pod, best.node);
}
