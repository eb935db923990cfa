import type { Client } from '../client.ts';
import { hasLabels, type KubeObject } from '../objects.ts';
import type { Candidate } from '../scheduling.ts';

/** Picks a node for a Pod that has none. */
export async function schedule(
  api: Client,
  pod: KubeObject,
  candidates: Candidate[],
): Promise<void> {
  // Filter the candidates, score them, and bind the Pod.
}
