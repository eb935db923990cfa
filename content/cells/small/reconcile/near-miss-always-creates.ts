import type { Client } from '../../../../src/compact/client.ts';
import { hasLabels } from '../../../../src/compact/objects.ts';
import { podOf, type ReplicaSet } from '../../../../src/compact/replica-set.ts';

/** Called whenever a Pod or a ReplicaSet changes. */
export async function reconcile(api: Client, set: ReplicaSet): Promise<void> {
  for (let n = 0; n < set.spec.replicas; n++) await api.create(podOf(set));
}
