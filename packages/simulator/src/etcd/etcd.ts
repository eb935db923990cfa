/**
 * Step 10, etcd: stores an API object under a key. A write fails if another write changed that key first.
 * By default, this class simulates one etcd server, called a member. If you add a member or inject a fault,
 * the class forwards all requests to members/members.ts, which runs the Raft consensus algorithm.
 * Source: etcd server/etcdserver/v3_server.go, server/lease/lessor.go.
 */

import type { KeyValue } from '../api/types/key-value.ts';
import { Channel } from '../sim/channel.ts';
import type { Cancel, Simulation } from '../sim/simulation.ts';
import type { Step } from '../sim/step.ts';
import { type Micros, micros, millis, seconds } from '../sim/time.ts';
import type { EventData } from '../trace/events.ts';
import type { Emit, Trace } from '../trace/trace.ts';
import {
  checkLeases,
  EtcdError,
  inRange,
  type KeyRange,
  KeyValueStore,
  prefixEnd,
  type RangeRequest,
  type RangeResponse,
  type StoreEvent,
  type Transaction,
  type TransactionResponse,
} from './key-value-store.ts';
import type { Request, ResponseTo } from './requests.ts';

/** How long a write takes to reach the disk. Derived from a recorded POST (recordings/story/timings.json). */
const COMMIT_MICROS = millis(3);
/** How long an up-to-date (linearizable) read takes when etcd has a single member. */
const READ_MICROS = micros(400);

/** One message to a watcher, with all writes of one revision. */
export interface WatchResponse {
  readonly revision: number;
  readonly events: readonly StoreEvent[];
  /** The textbook step (1 to 23) during which the write happened. */
  readonly step?: Step | undefined;
}

export interface EtcdWatch {
  readonly responses: Channel<WatchResponse>;
}

/**
 * A group of etcd servers (members) that use Raft to agree on each write. The members keep `Etcd.store` and
 * `Etcd.leases` up to date, and call `Etcd.notify` to tell the watchers.
 */
export interface Replicas {
  send<R extends Request>(request: R): Promise<ResponseTo<R>>;
  preload(kv: KeyValue): void;
}

interface Watcher {
  readonly range: KeyRange;
  /** The revision at which the watch started. Only later writes are sent. */
  readonly after: number;
  readonly responses: Channel<WatchResponse>;
}

interface Lease {
  readonly ttlSeconds: number;
  /** Cancels the lease's expiry timer. Undefined if the simulated Raft members expire the lease themselves. */
  readonly expiry?: Cancel;
}

export class Etcd {
  /** The keys and values that etcd has stored. */
  readonly store: KeyValueStore = new KeyValueStore();
  readonly leases: Map<number, Lease> = new Map();
  replicas: Replicas | undefined;
  readonly #sim: Simulation;
  readonly #trace: Trace;
  readonly #emit: Emit;
  readonly #watchers = new Set<Watcher>();
  #lastLease = 0;

  constructor(sim: Simulation, trace: Trace, name = 'etcd-1') {
    this.#sim = sim;
    this.#trace = trace;
    this.#emit = trace.emitter(name);
  }

  get revision(): number {
    return this.store.revision;
  }

  get compactedRevision(): number {
    return this.store.compactedRevision;
  }

  /** Reads a key directly from the store, without advancing the simulated clock. */
  peek(key: string): KeyValue | undefined {
    return this.store.get(key);
  }

  /**
   * Like `peek`, for a range of keys. Throws an EtcdError if the requested revision has been compacted away
   * or doesn't exist yet.
   */
  peekRange(request: RangeRequest): readonly KeyValue[] {
    return this.store.range(request).kvs;
  }

  /** Stores one of the cluster's initial keys, with no latency and no trace event. */
  load(key: string, value: unknown, revision: number = this.revision + 1): KeyValue {
    this.store.revision = revision - 1;
    const { events } = this.store.apply({ success: [{ type: 'put', key, value }] });
    const { kv } = events[0] as StoreEvent;
    this.#trace.untraced.push({ after: this.#trace.length, kv });
    this.replicas?.preload(kv);
    return kv;
  }

  range(range: RangeRequest): Promise<RangeResponse> {
    return this.#send({ type: 'range', range }, () => this.store.range(range), READ_MICROS);
  }

  async put(key: string, value: unknown, lease?: number): Promise<TransactionResponse> {
    return this.txn({ success: [{ type: 'put', key, value, ...(lease && { lease }) }] });
  }

  /** Atomically runs the `success` operations if all comparisons hold, or else the `failure` operations. */
  txn(transaction: Transaction): Promise<TransactionResponse> {
    return this.#send({ type: 'txn', transaction }, () => this.#apply(transaction));
  }

  /** Runs a request. With one server, a write waits for the disk. With several, a majority must also agree. */
  async #send<R extends Request>(
    request: R,
    runLocally: () => ResponseTo<R>,
    latency: Micros = COMMIT_MICROS,
  ): Promise<ResponseTo<R>> {
    if (!this.replicas) await this.#sim.spend(latency);
    return this.replicas ? this.replicas.send(request) : runLocally();
  }

  /** Watches a range of keys for future writes. */
  watch(range: KeyRange): EtcdWatch {
    const responses = new Channel<WatchResponse>(this.#sim, `watch of ${range.key}`);
    this.#watchers.add({ range, responses, after: this.revision });
    return { responses };
  }

  /**
   * Drops the history before `revision`. Throws an EtcdError if that revision is already compacted or doesn't
   * exist yet.
   */
  async compact(revision: number): Promise<void> {
    const { compactStore } = await this.#sim.load(() => import('./store-history.ts'));
    await this.#send({ type: 'compact', revision }, () => {
      compactStore(this.store, revision);
      this.#emit('etcd.compacted', { revision });
    });
  }

  async grantLease(ttlSeconds: number): Promise<number> {
    const lease = ++this.#lastLease;
    await this.#send({ type: 'leaseGrant', lease, ttlSeconds }, () => {
      const expiry = this.#sim.after(seconds(ttlSeconds), () => {
        this.#sim.spawn(`expiry of lease ${lease}`, () => this.#revokeLease(lease));
      });
      this.leases.set(lease, { ttlSeconds, expiry });
      this.#emit('lease.granted', { lease, ttlSeconds });
    });
    return lease;
  }

  /** Ends a lease and deletes its keys in one transaction. */
  async #revokeLease(lease: number): Promise<void> {
    await this.#send({ type: 'leaseRevoke', lease }, () => {
      this.leases.delete(lease);
      const keys = this.store.keysOf(lease);
      this.#emit('lease.expired', { lease, keys });
      this.#apply({ success: keys.map((key) => ({ type: 'delete', key })) });
    });
  }

  #apply(transaction: Transaction): TransactionResponse {
    checkLeases(transaction, this.leases);
    const { response, events } = this.store.apply(transaction);
    for (const { type, kv } of events) {
      if (type === 'DELETE') this.#emit('etcd.deleted', { key: kv.key, revision: kv.modRevision });
      else this.#emit('etcd.put', toPutEventData(kv));
    }
    if (events.length > 0) this.notify(events, response.revision);
    return response;
  }

  /** Sends the changes of one revision to the watches. */
  notify(events: readonly StoreEvent[], revision: number): void {
    const { step } = this.#sim;
    for (const watcher of this.#watchers) {
      let seen: StoreEvent[] | undefined;
      for (const event of events) if (inRange(event.kv.key, watcher.range)) (seen ??= []).push(event);
      if (!seen || revision <= watcher.after) continue;
      watcher.responses.send({ revision, events: seen, step });
    }
  }
}

/** Converts a stored key and value to the data of an `etcd.put` trace event. */
export function toPutEventData(kv: KeyValue): EventData['etcd.put'] {
  const { key, value, createRevision, modRevision, version, lease } = kv;
  return { key, revision: modRevision, createRevision, version, value, ...(lease && { lease }) };
}

export type { KeyRange, KeyValue, RangeRequest, RangeResponse, StoreEvent, Transaction, TransactionResponse };
export { EtcdError, prefixEnd };
