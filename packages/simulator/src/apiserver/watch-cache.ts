/**
 * Step 12, the watch cache: each resource type, such as Pods, has a cache that watches etcd.
 * The cache sends each change to the matching watchers. Source: k8s.io/apiserver/pkg/storage/cacher.
 */
import { deepFreeze, type KubeObject, type WatchEvent } from '../api/object.ts';
import { StatusError } from '../api/status.ts';
import { type Etcd, prefixEnd, type StoreEvent, type WatchResponse } from '../etcd/etcd.ts';
import type { Channel } from '../sim/channel.ts';
import type { Simulation } from '../sim/simulation.ts';
import { type Micros, seconds } from '../sim/time.ts';
import type { Emit } from '../trace/trace.ts';

/** Size limits for the buffer of recent changes, which lets a watch start from an older revision. */
const WINDOW_EVENTS_MIN = 100;
const WINDOW_EVENTS_MAX = 102_400;
/** How long the cache tries to keep a change. The buffer of recent changes grows to cover this time. */
const RETENTION_PERIOD = seconds(75);
const BOOKMARK_PERIOD = seconds(60);
/**
 * If a cache has more watchers than this, the trace only records the events sent to cluster components.
 * Kubelets and other watchers of a single node's Pods aren't counted.
 */
const TRACED_WATCHERS_MAX = 100;

/** A change to an object. `before` is undefined for a creation, and `object` is undefined for a deletion. */
interface Change {
  readonly at: Micros;
  readonly revision: number;
  readonly key: string;
  readonly object: KubeObject | undefined;
  readonly before: KubeObject | undefined;
}

export interface WatcherOptions {
  readonly id: number;
  /** The label that the trace shows for this watcher. */
  readonly name: string;
  /** The watcher only gets objects whose keys have this prefix. */
  readonly prefix: string;
  readonly matches: (object: KubeObject) => boolean;
  /** The field value that this watcher selects, such as `node-1` in `spec.nodeName=node-1`. */
  readonly trigger?: string | undefined;
  /** Converts an object to the format that the watcher asked for, such as a Table or another API version. */
  readonly present: (object: KubeObject) => KubeObject;
  /** An ID for the format that `present` returns. Watchers with the same ID share event objects. */
  readonly view: string;
  readonly events: Channel<WatchEvent>;
  /** Formats a bookmark, an event that only reports the latest resourceVersion. Watchers must opt in. */
  readonly bookmark: ((object: KubeObject) => KubeObject) | undefined;
}

/** The events built for one change. Watchers that need the same event type and format share one event. */
type SharedEvents = Map<string, WatchEvent>;

interface Watcher extends WatcherOptions {
  /** The revision that the watch started from. Only later changes are sent. */
  readonly from: number;
  /** The watcher's sequence number. Older watchers have lower numbers and get each change first. */
  readonly turn: number;
}

/**
 * Where a watch starts. With `kind: 'after'`, the watcher gets the changes since a revision.
 * With `'current'`, it gets all existing objects first. With `'now'`, it only gets future changes.
 */
export type WatchStart =
  | { readonly kind: 'after'; readonly revision: number }
  | { readonly kind: 'current'; readonly endBookmark: boolean }
  | { readonly kind: 'now' };

export class WatchCache {
  readonly prefix: string;
  readonly #sim: Simulation;
  readonly #emit: Emit;
  readonly #decode: (kv: { value: unknown; modRevision: number }) => KubeObject;
  readonly #objects = new Map<string, KubeObject>();
  readonly #watchers = new Set<Watcher>();
  readonly #triggerOf: ((object: KubeObject) => string) | undefined;
  /**
   * Watchers grouped by the field value that they select, such as `node-1` for `spec.nodeName=node-1`.
   * This lets a change to a Pod go straight to the right kubelet.
   */
  readonly #watchersByTrigger = new Map<string, Set<Watcher>>();
  readonly #untriggered = new Set<Watcher>();
  /** The cached objects, grouped by the value of the indexed field. Pods are grouped by `spec.nodeName`. */
  readonly #indexed = new Map<string, Map<string, KubeObject>>();
  #turns = 0;
  readonly #bookmark: (revision: number, end: boolean) => KubeObject;
  #window: Change[] = [];
  /** The index of the first unexpired change in `#window`. Expired changes stay until the next cleanup. */
  #first = 0;
  #capacity = WINDOW_EVENTS_MIN;
  /** The oldest revision that a watch can start from without missing changes. */
  #oldest: number;
  #revision: number;
  #bookmarking = false;

  constructor(options: {
    sim: Simulation;
    etcd: Etcd;
    emit: Emit;
    prefix: string;
    /**
     * Reads the field by which the cache indexes objects, such as a Pod's `spec.nodeName`.
     * Source: cacher.go, `indexedTriggerFunc`.
     */
    triggerOf?: ((object: KubeObject) => string) | undefined;
    decode(kv: { value: unknown; modRevision: number }): KubeObject;
    bookmark(revision: number, end: boolean): KubeObject;
  }) {
    this.prefix = options.prefix;
    this.#sim = options.sim;
    this.#emit = options.emit;
    this.#decode = options.decode;
    this.#triggerOf = options.triggerOf;
    this.#bookmark = options.bookmark;
    this.#revision = options.etcd.revision;
    this.#oldest = this.#revision;
    const { responses } = options.etcd.watch({ key: this.prefix, rangeEnd: prefixEnd(this.prefix) });
    responses.spawnReceiver(`watch cache ${this.prefix}`, async () => {
      for (let response = await responses.receive(); response; response = await responses.receive())
        this.#handleResponse(response);
    });
  }

  get size(): number {
    return this.#objects.size;
  }

  /** Returns the cached object for an etcd key. The cache may lag behind etcd. */
  get(key: string): KubeObject | undefined {
    return this.#objects.get(key);
  }

  /**
   * Lists the cached objects under a key prefix, oldest first. With `trigger`, lists only those whose indexed
   * field has that value, such as the Pods on one node, in the order of their last write.
   */
  list(prefix: string, trigger?: string): KubeObject[] {
    const objects = trigger === undefined ? this.#objects : this.#indexOf(trigger);
    const matches: KubeObject[] = [];
    objects.forEach((object, key) => {
      if (key.startsWith(prefix)) matches.push(object);
    });
    return matches;
  }

  /** Adds one of the cluster's initial objects, without sending an event to watchers. */
  load(key: string, object: KubeObject, revision: number): void {
    this.#store(key, object);
    this.#revision = revision;
    this.#oldest = revision;
  }

  /** Adds a watcher and sends it the events it has missed. Returns a function that removes the watcher. */
  watch(options: WatcherOptions, start: WatchStart): () => void {
    if (start.kind === 'after' && start.revision < this.#oldest) {
      const message = `too old resource version: ${start.revision} (${this.#oldest})`;
      const { status } = new StatusError(410, 'Expired', message);
      this.#send(options, { type: 'ERROR', object: status as unknown as KubeObject });
      options.events.close();
      return () => {};
    }
    const from = start.kind === 'after' ? start.revision : this.#revision;
    const watcher: Watcher = { ...options, from, turn: this.#turns++ };
    if (start.kind === 'current') {
      for (const key of [...this.#objects.keys()].sort()) {
        const object = this.#objects.get(key) as KubeObject;
        if (key.startsWith(watcher.prefix) && watcher.matches(object))
          this.#send(watcher, { type: 'ADDED', object: watcher.present(object) });
      }
      if (start.endBookmark && watcher.bookmark)
        this.#send(watcher, {
          type: 'BOOKMARK',
          object: watcher.bookmark(this.#bookmark(this.#revision, true)),
        });
    } else if (start.kind === 'after') {
      for (const change of this.#window) this.#dispatch(watcher, change, new Map());
    }
    this.#watchers.add(watcher);
    const group = this.#watcherGroupOf(watcher);
    group.add(watcher);
    if (watcher.bookmark) this.#scheduleBookmarks();
    return () => {
      this.#watchers.delete(watcher);
      group.delete(watcher);
    };
  }

  /** Stores an object in the cache, or removes the key if there's no object. */
  #store(key: string, object?: KubeObject): void {
    const before = this.#objects.get(key);
    if (this.#triggerOf) {
      if (before) this.#indexOf(this.#triggerOf(before)).delete(key);
      if (object) this.#indexOf(this.#triggerOf(object)).set(key, object);
    }
    if (object) this.#objects.set(key, object);
    else this.#objects.delete(key);
  }

  #indexOf(trigger: string): Map<string, KubeObject> {
    let objects = this.#indexed.get(trigger);
    if (!objects) this.#indexed.set(trigger, (objects = new Map()));
    return objects;
  }

  #watcherGroupOf({ trigger }: WatcherOptions): Set<Watcher> {
    if (trigger === undefined || !this.#triggerOf) return this.#untriggered;
    let group = this.#watchersByTrigger.get(trigger);
    if (!group) this.#watchersByTrigger.set(trigger, (group = new Set()));
    return group;
  }

  /** The watchers that may need this change, in the order in which they get it. */
  #watchersFor({ object, before }: Change): Iterable<Watcher> {
    const triggerOf = this.#triggerOf;
    if (!triggerOf || this.#watchersByTrigger.size === 0) return this.#untriggered;
    const values = new Set([object, before].filter((state) => !!state).map(triggerOf));
    const watchers = [...this.#untriggered];
    for (const value of values) watchers.push(...(this.#watchersByTrigger.get(value) ?? []));
    return watchers.sort((one, other) => one.turn - other.turn);
  }

  #handleResponse({ events, step }: WatchResponse): void {
    this.#sim.step = step;
    const cause = this.#sim.cause;
    for (const event of events) {
      const change = this.#apply(event);
      const shared: SharedEvents = new Map();
      for (const watcher of this.#watchersFor(change)) {
        if (cause !== undefined) this.#sim.cause = cause;
        this.#dispatch(watcher, change, shared);
      }
    }
  }

  #apply({ type, kv, prevKv }: StoreEvent): Change {
    const { key, modRevision: revision } = kv;
    const object = type === 'PUT' ? this.#decode(kv) : undefined;
    const before = object
      ? this.#objects.get(key)
      : prevKv && this.#decode({ value: prevKv.value, modRevision: revision });
    this.#revision = revision;
    this.#store(key, object);
    const change: Change = { at: this.#sim.now, revision, key, object, before };
    this.#addToWindow(change);
    return change;
  }

  /**
   * Adds a change to the buffer of recent changes (`#window`), and resizes the buffer if necessary.
   * Source: `updateCache` and `resizeCacheLocked` of watch_cache.go.
   */
  #addToWindow(change: Change): void {
    const window = this.#window;
    const age = (index: number): number => change.at - (window.at(index) as Change).at;
    if (window.length - this.#first === this.#capacity) {
      if (age(this.#first) < RETENTION_PERIOD)
        this.#capacity = Math.min(this.#capacity * 2, WINDOW_EVENTS_MAX);
      else if (age(-this.#capacity / 4) > RETENTION_PERIOD)
        this.#capacity = Math.max(this.#capacity / 2, WINDOW_EVENTS_MIN);
    }
    window.push(change);
    const first = window.length - this.#capacity;
    if (first <= this.#first) return;
    this.#first = first;
    this.#oldest = (window[first] as Change).revision - 1;
    if (first > this.#capacity) {
      window.splice(0, first);
      this.#first = 0;
    }
  }

  /** Sends a change: ADDED if the object newly matches the selector, DELETED if it no longer matches. */
  #dispatch(watcher: Watcher, { revision, key, object, before }: Change, shared: SharedEvents): void {
    if (revision <= watcher.from || !key.startsWith(watcher.prefix)) return;
    const matchesNow = object !== undefined && watcher.matches(object);
    const matchedBefore = before !== undefined && watcher.matches(before);
    if (!matchesNow && !matchedBefore) return;
    const type = !matchesNow ? 'DELETED' : matchedBefore ? 'MODIFIED' : 'ADDED';
    const eventKey = `${type} ${watcher.view}`;
    let event = shared.get(eventKey);
    if (!event) {
      const state = matchesNow ? object : this.#decode({ value: before, modRevision: revision });
      shared.set(eventKey, (event = { type, object: deepFreeze(watcher.present(state)) }));
    }
    this.#send(watcher, event);
  }

  #send(watcher: WatcherOptions, event: WatchEvent): void {
    const { type, object } = event;
    if (this.#untriggered.size <= TRACED_WATCHERS_MAX || watcher.name.startsWith('system:'))
      this.#emit('watch.sent', { watch: watcher.id, watcher: watcher.name, type, object });
    watcher.events.send(event);
  }

  /** Once a minute, sends the latest resourceVersion (a bookmark) to watchers that opted in. */
  #scheduleBookmarks(): void {
    if (this.#bookmarking) return;
    this.#bookmarking = true;
    this.#sim.after(BOOKMARK_PERIOD, () => {
      this.#bookmarking = false;
      const object = this.#bookmark(this.#revision, false);
      for (const watcher of this.#watchers) {
        if (watcher.bookmark) watcher.events.send({ type: 'BOOKMARK', object: watcher.bookmark(object) });
      }
      if ([...this.#watchers].some((watcher) => watcher.bookmark)) this.#scheduleBookmarks();
    });
  }
}
