import type { Client } from '../../../../src/compact/client.ts';
import { hasLabels } from '../../../../src/compact/objects.ts';
import { podOf, type ReplicaSet } from '../../../../src/compact/replica-set.ts';

/** Called whenever a Pod or a ReplicaSet changes. */
export async function reconcile(api: Client, set: ReplicaSet): Promise<void> {
  const { replicas, selector } = set.spec;
  const all = await api.list('/pods');
  const pods = all.filter((pod) => hasLabels(pod, selector.matchLabels));
  if (pods.length < replicas) await api.create(podOf(set));
  if (pods.length > replicas && pods[1]) await api.delete(pods[1]);
}
