import type { KubeObject } from '../../../../src/compact/objects.ts';
import { Status } from '../../../../src/compact/status.ts';
import type { Store } from '../../../../src/compact/store.ts';

/** Stores the changed copy that a client sent. */
export function update(store: Store, key: string, sent: KubeObject): void {
  const stored = store.get(key);
  if (!stored) throw new Status('NotFound', `${key} is gone`);
  const current = stored.metadata.resourceVersion;
  if (sent.metadata.resourceVersion !== current) throw new Status('Conflict', `${key} has been modified`);
  sent.metadata.labels = { ...stored.metadata.labels, ...sent.metadata.labels };
  store.put(key, sent);
}
