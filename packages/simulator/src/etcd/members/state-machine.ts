/** Applies committed Raft entries to a member's keys and leases. Source: etcd server/etcdserver/apply. */
import { checkLeases, EtcdError, KeyValueStore } from '../key-value-store.ts';
import type { Write } from '../requests.ts';
import { compactStore, copyStore } from '../store-history.ts';
import { type ApplyResult, catchEtcdError, LEASE_NOT_FOUND } from './errors.ts';

/**
 * The payload of a Raft entry. `id` identifies the client request that waits for it, or is 0 for a write by
 * etcd itself, such as a lease expiry.
 */
export interface Command {
  readonly id: number;
  readonly write: Write;
}

/**
 * A key that a real cluster has from the start, but that the engine only creates when it's needed. Every member adds it
 * right after the entry at `index`, so all give it the same revision.
 */
export interface Preload {
  readonly index: number;
  readonly revision: number;
  readonly key: string;
  readonly value: unknown;
}

export class StateMachine {
  readonly store: KeyValueStore;
  /** Each lease's time to live, in seconds. */
  readonly leases: Map<number, number>;
  #preloaded = 0;

  constructor(store: KeyValueStore = new KeyValueStore(), leases: Iterable<[number, number]> = []) {
    this.store = store;
    this.leases = new Map(leases);
  }

  copy(): StateMachine {
    const copy = new StateMachine(copyStore(this.store), this.leases);
    copy.#preloaded = this.#preloaded;
    return copy;
  }

  apply(write: Write): ApplyResult {
    return catchEtcdError(() => {
      if (write.type === 'txn') {
        checkLeases(write.transaction, this.leases);
        return this.store.apply(write.transaction).response;
      }
      if (write.type === 'compact') compactStore(this.store, write.revision);
      if (write.type === 'leaseGrant') this.leases.set(write.lease, write.ttlSeconds);
      if (write.type === 'leaseRevoke') this.#revoke(write.lease);
      return undefined;
    });
  }

  /** Adds the pending preloads up to the log entry at `index`. Watches don't see them. */
  preload(preloads: readonly Preload[], index: number): void {
    for (let next = preloads[this.#preloaded]; next; next = preloads[++this.#preloaded]) {
      if (next.index > index) return;
      this.store.revision = next.revision - 1;
      this.store.apply({ success: [{ type: 'put', key: next.key, value: next.value }] });
      this.store.history.pop();
    }
  }

  #revoke(lease: number): void {
    if (!this.leases.delete(lease)) throw new EtcdError(LEASE_NOT_FOUND);
    const keys = this.store.keysOf(lease);
    this.store.apply({ success: keys.map((key) => ({ type: 'delete', key })) });
  }
}
