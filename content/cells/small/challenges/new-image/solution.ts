import type { Client } from '../../../../../src/compact/client.ts';
import {
  hasLabels,
  type KubeObject,
} from '../../../../../src/compact/objects.ts';
import {
  podOf,
  type ReplicaSet,
} from '../../../../../src/compact/replica-set.ts';

const imageOf = (pod: KubeObject) =>
  pod.spec?.containers?.[0]?.image;
const isDown = (pod: KubeObject) =>
  pod.status?.phase !== 'Running';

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
  if (pods.length < replicas) return api.create(podOf(set));
  const [extra] = pods.slice(replicas);
  if (extra) return api.delete(extra);

  const image = imageOf(podOf(set));
  const old = pods.filter((pod) => imageOf(pod) !== image);
  // While a Pod is down, keep all those that are Running.
  const next = pods.some(isDown) ? old.find(isDown) : old[0];
  if (next) await api.delete(next);
}
