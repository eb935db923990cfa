import type { Client } from './client.ts';
import { hasLabels } from './objects.ts';
import { podOf, type ReplicaSet } from './replica-set.ts';

/** Called whenever a Pod or a ReplicaSet changes. */
export async function reconcile(
  api: Client,
  set: ReplicaSet,
): Promise<void> {
  const { replicas, selector } = set.spec;
  const all = await api.list('/pods');
  const pods = all.filter((pod) =>
    hasLabels(pod, selector.matchLabels),
  );
  if (pods.length < replicas) await api.create(podOf(set));
  const [extra] = pods.slice(replicas);
  if (extra) await api.delete(extra);
}
