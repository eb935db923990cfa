import type { KubeObject } from '../../../../src/compact/objects.ts';
import { Status } from '../../../../src/compact/status.ts';
import type { Store } from '../../../../src/compact/store.ts';

/** Stores the changed copy that a client sent. */
export function update(
  store: Store,
  key: string,
  sent: KubeObject,
): void {
  const stored = store.get(key);
  const age =
    Number(stored?.metadata.resourceVersion) -
    Number(sent.metadata.resourceVersion);
  if (age === 0) store.put(key, sent);
  else throw new Status(stored ? 'Conflict' : 'NotFound', key);
}
