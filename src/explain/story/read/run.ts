/**
 * Indexes a growing trace by object, request and event kind, because the story queries it repeatedly while
 * the cluster runs.
 */

import type { KubeObject } from '@one-pod/simulator/api/object.ts';
import { etcdAt } from '@one-pod/simulator/history/history.ts';
import type { EventKind, TraceEvent } from '#engine';
import { causesOf, type Run } from '../../questions/run.ts';

export interface ObjectVersion<T = KubeObject> {
  readonly object: T;
  readonly put: TraceEvent<'etcd.put'>;
  readonly at: number;
}

/** An object that was written during the run, from its first version to its last. */
export interface StoredObject<T = KubeObject> {
  readonly versions: ObjectVersion<T>[];
  readonly first: ObjectVersion<T>;
  last: T;
  isDeleted: boolean;
}

export class RunIndex {
  readonly trace: Run;
  /** The objects by UID, in order of creation. */
  readonly #objects = new Map<string, StoredObject>();
  readonly #byKey = new Map<string, StoredObject>();
  readonly #children = new Map<string, StoredObject[]>();
  readonly #requests = new Map<number, TraceEvent[]>();
  readonly #kinds = new Map<EventKind, TraceEvent[]>();
  #commandStartedAt = 0;

  /** Starts empty. `add` each of the trace's events that matter. */
  constructor(trace: Run) {
    this.trace = trace;
  }

  /**
   * Marks the moment at which the reader's command starts. Times count from `now`, and `ofKind` forgets
   * earlier events.
   */
  markCommandStart(now: number): void {
    this.#commandStartedAt = now;
    this.#kinds.clear();
  }

  /** Converts a time on the cluster's clock to microseconds since the command started. */
  since(at: number): number {
    return at - this.#commandStartedAt;
  }

  timeOf(event: TraceEvent | undefined): number | undefined {
    return event && this.since(event.at);
  }

  /** Returns the events of a kind since the command started. */
  ofKind<K extends EventKind>(kind: K): readonly TraceEvent<K>[] {
    return (this.#kinds.get(kind) ?? []) as TraceEvent<K>[];
  }

  ofRequest(request: number): readonly TraceEvent[] {
    return this.#requests.get(request) ?? [];
  }

  /** The nearest event of a kind among the causes of an event. */
  causeOf<K extends EventKind>(event: TraceEvent, kind: K): TraceEvent<K> | undefined {
    for (const cause of causesOf(this.trace, event)) if (cause.kind === kind) return cause as TraceEvent<K>;
    return undefined;
  }

  all<T = KubeObject>(kind?: string): StoredObject<T>[] {
    return [...this.#objects.values()].filter(({ last }) => !kind || last.kind === kind) as StoredObject<T>[];
  }

  find<T = KubeObject>(kind: string, name: string, namespace: string): StoredObject<T> | undefined {
    return this.all(kind).find(
      ({ last: { metadata } }) => metadata.name === name && (metadata.namespace ?? namespace) === namespace,
    ) as StoredObject<T> | undefined;
  }

  childrenOf<T = KubeObject>({ metadata }: KubeObject, kind: string): StoredObject<T>[] {
    return (this.#children.get(metadata.uid ?? '') ?? []).filter(
      ({ last }) => last.kind === kind,
    ) as StoredObject<T>[];
  }

  /** Every object that's stored now, including those that the cluster started with. */
  current(): KubeObject[] {
    return [...etcdAt(this.trace).keys.values()].map(({ value }) => value as KubeObject);
  }

  add(event: TraceEvent): void {
    append(this.#kinds, event.kind, event);
    if ('request' in event.data && typeof event.data.request === 'number')
      append(this.#requests, event.data.request, event);
    if (event.kind === 'etcd.put') this.#put(event);
    const deleted = event.kind === 'etcd.deleted' && this.#byKey.get(event.data.key);
    if (deleted) deleted.isDeleted = true;
  }

  #put(put: TraceEvent<'etcd.put'>): void {
    const object = put.data.value as KubeObject;
    const uid = object.metadata?.uid;
    if (!uid) return;
    const version = { object, put, at: this.since(put.at) };
    const stored = this.#objects.get(uid) ?? { versions: [], first: version, last: object, isDeleted: false };
    // Check for new owners in every version, because a controller can adopt an object later.
    const known = stored.versions.length > 0 ? (stored.last.metadata.ownerReferences ?? []) : [];
    for (const owner of object.metadata.ownerReferences ?? [])
      if (!known.some((each) => each.uid === owner.uid)) append(this.#children, owner.uid, stored);
    stored.versions.push(version);
    stored.last = object;
    this.#objects.set(uid, stored);
    this.#byKey.set(put.data.key, stored);
  }
}

function append<K, V>(lists: Map<K, V[]>, key: K, value: V): void {
  const list = lists.get(key);
  if (list) list.push(value);
  else lists.set(key, [value]);
}
