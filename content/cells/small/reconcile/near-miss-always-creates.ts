import type { Client } from '../client.ts';
import { hasLabels } from '../objects.ts';
import { podOf, type ReplicaSet } from '../replica-set.ts';

/** Called whenever a Pod or a ReplicaSet changes. */
export async function reconcile(api: Client, set: ReplicaSet): Promise<void> {
  for (let n = 0; n < set.spec.replicas; n++) await api.create(podOf(set));
}
