/**
 * The multi-version store of one etcd member. Every write gets a revision, and old versions are kept until compaction.
 * This is only a data structure, with no clock or trace.
 * Source: etcd server/storage/mvcc; the API of api/etcdserverpb/rpc.proto.
 */
import type { KeyValue } from '../api/types/key-value.ts';

/**
 * A write, as it's sent to watchers. For a DELETE, `kv` has the key and the revision but no value. The
 * deleted value is in `prevKv`.
 */
export interface StoreEvent {
  readonly type: 'PUT' | 'DELETE';
  readonly kv: KeyValue;
  readonly prevKv?: KeyValue;
}

/** The keys from `key` up to, but not including, `rangeEnd`. Without `rangeEnd`, the range is only `key`. */
export interface KeyRange {
  readonly key: string;
  readonly rangeEnd?: string;
}

export interface RangeRequest extends KeyRange {
  /**
   * The maximum number of keys to return. 0 or undefined means no limit. The response's `count` still
   * includes all keys in the range.
   */
  readonly limit?: number;
  /** A past revision to read from. The default is the latest revision. */
  readonly revision?: number;
  /** Whether the API server's cache may answer instead of an etcd member. */
  readonly cached?: boolean | undefined;
}

export interface RangeResponse {
  readonly revision: number;
  readonly kvs: readonly KeyValue[];
  readonly more: boolean;
  readonly count: number;
}

export interface Compare {
  readonly key: string;
  readonly target: 'mod' | 'create' | 'version' | 'value';
  readonly result: '=' | '!=' | '<' | '>';
  readonly value: unknown;
}

export type Operation =
  | ({ readonly type: 'range' } & RangeRequest)
  | { readonly type: 'put'; readonly key: string; readonly value: unknown; readonly lease?: number }
  | ({ readonly type: 'delete' } & KeyRange);

export interface Transaction {
  readonly compare?: readonly Compare[];
  readonly success: readonly Operation[];
  readonly failure?: readonly Operation[];
}

export type OperationResponse =
  | ({ readonly type: 'range' } & RangeResponse)
  | { readonly type: 'put'; readonly prevKv?: KeyValue }
  | { readonly type: 'delete'; readonly deleted: readonly KeyValue[] };

export interface TransactionResponse {
  readonly succeeded: boolean;
  readonly revision: number;
  readonly responses: readonly OperationResponse[];
}

/** An error from etcd. The messages are those in etcd's rpctypes package. */
export class EtcdError extends Error {
  override readonly name = 'EtcdError';
}

export const compactedError = (): EtcdError =>
  new EtcdError('etcdserver: mvcc: required revision has been compacted');
export const futureRevisionError = (): EtcdError =>
  new EtcdError('etcdserver: mvcc: required revision is a future revision');

/** Throws an EtcdError if the transaction attaches a key to a lease that doesn't exist. */
export function checkLeases({ success, failure = [] }: Transaction, leases: Map<number, unknown>): void {
  for (const operation of [...success, ...failure])
    if (operation.type === 'put' && operation.lease && !leases.has(operation.lease))
      throw new EtcdError('etcdserver: requested lease not found');
}

/** Returns the `rangeEnd` that selects all keys with this prefix. */
export function prefixEnd(prefix: string): string {
  const last = prefix.length - 1;
  return prefix.slice(0, last) + String.fromCharCode(prefix.charCodeAt(last) + 1);
}

/** Stores keys with their current and past values. One counter, the revision, numbers all writes. */
export class KeyValueStore {
  /** The revision of the last write. An empty store starts at 1. */
  revision = 1;
  compactedRevision = 0;
  /** Each key's values over time, oldest first. An entry with `version: 0` marks a deletion. */
  readonly versions: Map<string, KeyValue[]> = new Map();
  #sortedKeys: readonly string[] = [];
  /** Keys that aren't in `#sortedKeys` yet. The next read adds them, because sorting on every write is slow. */
  #newKeys: string[] = [];
  /** All writes after the compacted revision, oldest first. */
  history: StoreEvent[] = [];

  get(key: string): KeyValue | undefined {
    const kv = this.versions.get(key)?.at(-1);
    return kv?.version ? kv : undefined;
  }

  keysOf(lease: number): string[] {
    return this.keys.filter((key) => this.get(key)?.lease === lease);
  }

  range(request: RangeRequest): RangeResponse {
    const at = request.revision || this.revision;
    if (at > this.revision) throw futureRevisionError();
    if (at < this.compactedRevision) throw compactedError();
    const kvs: KeyValue[] = [];
    let count = 0;
    for (const key of this.#keysIn(request)) {
      const kv = this.#versionAt(key, at);
      if (!kv) continue;
      count++;
      if (!request.limit || kvs.length < request.limit) kvs.push(kv);
    }
    return { revision: this.revision, kvs, more: count > kvs.length, count };
  }

  /** Applies a transaction. Its writes share one new revision, and each write produces an event. */
  apply(transaction: Transaction): { response: TransactionResponse; events: readonly StoreEvent[] } {
    const succeeded = (transaction.compare ?? []).every((compare) => this.#holds(compare));
    const operations = (succeeded ? transaction.success : transaction.failure) ?? [];
    const revision = this.revision + 1;
    const events: StoreEvent[] = [];
    const responses: OperationResponse[] = [];
    for (const operation of operations) {
      if (operation.type === 'range') {
        responses.push({ type: 'range', ...this.range(operation) });
      } else if (operation.type === 'put') {
        const event = this.#put(operation.key, operation.value, operation.lease, revision);
        events.push(event);
        responses.push(event.prevKv ? { type: 'put', prevKv: event.prevKv } : { type: 'put' });
      } else {
        const found = this.#keysIn(operation).map((key) => this.get(key));
        const deleted = found.filter((kv) => kv !== undefined);
        for (const kv of deleted) events.push(this.#delete(kv, revision));
        responses.push({ type: 'delete', deleted });
      }
    }
    if (events.length > 0) this.revision = revision;
    this.history.push(...events);
    return { response: { succeeded, revision: this.revision, responses }, events };
  }

  #put(key: string, value: unknown, lease: number | undefined, modRevision: number): StoreEvent {
    const prevKv = this.get(key);
    const createRevision = prevKv?.createRevision ?? modRevision;
    const version = (prevKv?.version ?? 0) + 1;
    const kv: KeyValue = lease
      ? { key, value, createRevision, modRevision, version, lease }
      : { key, value, createRevision, modRevision, version };
    this.#append(kv);
    return prevKv ? { type: 'PUT', kv, prevKv } : { type: 'PUT', kv };
  }

  #delete(prevKv: KeyValue, modRevision: number): StoreEvent {
    const kv: KeyValue = { key: prevKv.key, value: undefined, createRevision: 0, modRevision, version: 0 };
    this.#append(kv);
    return { type: 'DELETE', kv, prevKv };
  }

  /** All keys in `versions`, sorted in JavaScript's default string order. */
  get keys(): readonly string[] {
    if (this.#newKeys.length === 0) return this.#sortedKeys;
    const merged: string[] = [];
    let next = 0;
    const copyUpTo = (end: number): void => {
      while (next < end) merged.push(this.#sortedKeys[next++] as string);
    };
    for (const key of this.#newKeys.sort()) {
      copyUpTo(indexIn(this.#sortedKeys, key));
      merged.push(key);
    }
    copyUpTo(this.#sortedKeys.length);
    this.keys = merged;
    return merged;
  }

  set keys(sorted: readonly string[]) {
    this.#sortedKeys = sorted;
    this.#newKeys = [];
  }

  #append(kv: KeyValue): void {
    const versions = this.versions.get(kv.key);
    if (versions) {
      versions.push(kv);
    } else {
      this.versions.set(kv.key, [kv]);
      this.#newKeys.push(kv.key);
    }
  }

  #versionAt(key: string, revision: number): KeyValue | undefined {
    const kv = this.versions.get(key)?.findLast((version) => version.modRevision <= revision);
    return kv?.version ? kv : undefined;
  }

  #holds({ key, target, result, value }: Compare): boolean {
    const kv = this.get(key);
    const of = {
      mod: kv?.modRevision ?? 0,
      create: kv?.createRevision ?? 0,
      version: kv?.version ?? 0,
      value: kv?.value,
    };
    const actual = of[target];
    if (result === '=') return actual === value;
    if (result === '!=') return actual !== value;
    return result === '<' ? (actual as number) < (value as number) : (actual as number) > (value as number);
  }

  #keysIn({ key, rangeEnd }: KeyRange): readonly string[] {
    if (rangeEnd === undefined) return this.versions.has(key) ? [key] : [];
    return this.keys.slice(indexIn(this.keys, key), indexIn(this.keys, rangeEnd));
  }
}

/** Where the key is in a sorted list, or where it would be inserted. */
function indexIn(keys: readonly string[], key: string): number {
  let low = 0;
  let high = keys.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((keys[middle] as string) < key) low = middle + 1;
    else high = middle;
  }
  return low;
}

export const inRange = (key: string, range: KeyRange): boolean =>
  range.rangeEnd === undefined ? key === range.key : key >= range.key && key < range.rangeEnd;
