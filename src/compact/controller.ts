import type { Client } from './client.ts';
import { loop } from './loop.ts';
import { reconcile } from './reconcile.ts';
import type { ReplicaSet } from './replica-set.ts';

export function controller(api: Client): Promise<void> {
  const watches = { own: '/replicasets', other: '/pods' };
  return loop(api, watches, (set) =>
    reconcile(api, set as ReplicaSet),
  );
}
