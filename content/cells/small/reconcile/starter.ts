import type { Client } from '../../../../src/compact/client.ts';
import { hasLabels } from '../../../../src/compact/objects.ts';
import {
  podOf,
  type ReplicaSet,
} from '../../../../src/compact/replica-set.ts';

/** Called whenever a Pod or a ReplicaSet changes. */
export async function reconcile(
  api: Client,
  set: ReplicaSet,
): Promise<void> {
  // Start with all Pods: await api.list('/pods')
  // How many of them count? How many should there be?
}
