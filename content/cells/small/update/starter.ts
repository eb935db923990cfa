import type { KubeObject } from '../../../../src/compact/objects.ts';
import { Status } from '../../../../src/compact/status.ts';
import type { Store } from '../../../../src/compact/store.ts';

/** Stores the changed copy that a client sent. */
export function update(
  store: Store,
  key: string,
  sent: KubeObject,
): void {
  // This stores any copy, however old it is.
  store.put(key, sent);
}
