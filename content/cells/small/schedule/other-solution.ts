import type { Client } from '../../../../src/compact/client.ts';
import {
  hasLabels,
  type KubeObject,
} from '../../../../src/compact/objects.ts';
import type { Candidate } from '../../../../src/compact/scheduling.ts';

/** Picks a node for a Pod that has none. */
export async function schedule(
  api: Client,
  pod: KubeObject,
  candidates: Candidate[],
): Promise<void> {
  let best: Candidate | undefined;
  for (const candidate of candidates) {
    const { node, room } = candidate;
    if (!hasLabels(node, pod.spec?.nodeSelector)) continue;
    if (room >= (best?.room ?? 1)) best = candidate;
  }
  if (best) await api.bind(pod, best.node);
}
