/** Reads, compacts and copies a store's history. Most simulations never do, so this file loads on demand. */
import { compactedError, futureRevisionError, KeyValueStore, type StoreEvent } from './key-value-store.ts';

/** The changes after a revision. Throws an EtcdError if some of them have been compacted. */
export function eventsAfter({ history, compactedRevision }: KeyValueStore, revision: number): StoreEvent[] {
  if (revision < compactedRevision) throw compactedError();
  return history.slice(history.findLastIndex(({ kv }) => kv.modRevision <= revision) + 1);
}

export function byRevision(events: readonly StoreEvent[]): Map<number, StoreEvent[]> {
  const groups = new Map<number, StoreEvent[]>();
  for (const event of events) {
    const group = groups.get(event.kv.modRevision);
    if (group) group.push(event);
    else groups.set(event.kv.modRevision, [event]);
  }
  return groups;
}

/** Forgets every version that isn't visible at this revision or later. */
export function compactStore(store: KeyValueStore, revision: number): void {
  if (revision <= store.compactedRevision) throw compactedError();
  if (revision > store.revision) throw futureRevisionError();
  store.compactedRevision = revision;
  store.history = store.history.filter(({ kv }) => kv.modRevision > revision);
  for (const [key, versions] of store.versions) {
    const visible = versions.findLastIndex((kv) => kv.modRevision <= revision);
    if (visible < 0) continue;
    versions.splice(0, versions[visible]?.version ? visible : visible + 1);
    if (versions.length === 0) store.versions.delete(key);
  }
  store.keys = store.keys.filter((key) => store.versions.has(key));
}

/** Copies a store. The copy shares the values, because they never change. */
export function copyStore(store: KeyValueStore): KeyValueStore {
  const copy = new KeyValueStore();
  copy.revision = store.revision;
  copy.compactedRevision = store.compactedRevision;
  copy.keys = [...store.keys];
  copy.history = [...store.history];
  for (const [key, versions] of store.versions) copy.versions.set(key, [...versions]);
  return copy;
}
