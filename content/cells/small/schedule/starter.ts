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
  // Filter the candidates, score them, and bind the Pod.
}
