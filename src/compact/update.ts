import type { KubeObject } from './objects.ts';
import { Status } from './status.ts';
import type { Store } from './store.ts';

/** Stores the changed copy that a client sent. */
export function update(
  store: Store,
  key: string,
  sent: KubeObject,
): void {
  const stored = store.get(key);
  if (!stored) throw new Status('NotFound', `${key} is gone`);
  const current = stored.metadata.resourceVersion;
  if (sent.metadata.resourceVersion !== current)
    throw new Status('Conflict', `${key} has been modified`);
  store.put(key, sent);
}
