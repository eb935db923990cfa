import type { Client } from '../../../../src/compact/client.ts';
import { hasLabels, type KubeObject } from '../../../../src/compact/objects.ts';
import type { Candidate } from '../../../../src/compact/scheduling.ts';

/** Picks a node for a Pod that has none. */
export async function schedule(api: Client, pod: KubeObject, candidates: Candidate[]): Promise<void> {
  const fitting = candidates.filter(
    ({ node, room }) => room > 0 && hasLabels(node, pod.spec?.nodeSelector?.['disk'] ? { disk: 'ssd' } : {}),
  );
  fitting.sort((a, b) => b.room - a.room);
  const [best] = fitting;
  if (best) await api.bind(pod, best.node);
}
