import type { KubeObject } from '../../../../src/compact/objects.ts';
import { Status } from '../../../../src/compact/status.ts';
import type { Store } from '../../../../src/compact/store.ts';

/** Stores the changed copy that a client sent. */
export function update(store: Store, key: string, sent: KubeObject): void {
  const stored = store.get(key);
  if (stored && sent.metadata.resourceVersion !== stored.metadata.resourceVersion)
    throw new Status('Conflict', 'stale');
  store.put(key, sent);
}
