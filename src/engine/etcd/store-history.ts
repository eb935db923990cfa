/** Compacting and copying a store. A plain run does neither, so these aren't methods. */
import { compacted, futureRevision, KeyValueStore } from './key-value-store.ts';

/** Forgets every version that isn't visible at this revision or later. */
export function compactStore(store: KeyValueStore, revision: number): void {
  if (revision <= store.compactedRevision) throw compacted();
  if (revision > store.revision) throw futureRevision();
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

/** The copy shares the values, which never change. */
export function copyStore(store: KeyValueStore): KeyValueStore {
  const copy = new KeyValueStore();
  copy.revision = store.revision;
  copy.compactedRevision = store.compactedRevision;
  copy.keys = [...store.keys];
  copy.history = [...store.history];
  for (const [key, versions] of store.versions) copy.versions.set(key, [...versions]);
  return copy;
}
