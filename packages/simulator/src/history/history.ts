/**
 * Reconstructs etcd's contents at any moment of a run. It replays the trace, so compaction has no effect
 * here.
 */
import type { KubeObject } from '../api/object.ts';
import type { KeyValue } from '../api/types/key-value.ts';
import type { TraceEvent } from '../trace/events.ts';
import type { UntracedWrite } from '../trace/trace.ts';

/** A `Trace`, or the part of one that a page has received. */
export interface Run {
  readonly events: readonly TraceEvent[];
  /** The writes to etcd that have no event, such as those of the nodes that a cluster starts with. */
  readonly untraced: readonly UntracedWrite[];
}

export interface KeyVersion extends KeyValue {
  /** The id of the trace event that wrote this version. Undefined for an untraced write. */
  readonly event?: number;
}

export interface EtcdState {
  /** The revision of the last write. */
  readonly revision: number;
  /** The latest version of each key, in the order in which the keys were created. */
  readonly keys: ReadonlyMap<string, KeyVersion>;
}

/** Returns etcd's contents after the first `position` trace events. The default is the end of the run. */
export function etcdAt({ events, untraced }: Run, position = events.length): EtcdState {
  const keys = new Map<string, KeyVersion>();
  let [revision, loaded] = [1, 0];
  for (let done = 0; done <= Math.min(position, events.length); done++) {
    const event = events[done - 1];
    if (event?.kind === 'etcd.put') {
      const { revision: modRevision, ...kv } = event.data;
      keys.set(kv.key, { ...kv, modRevision, event: event.id });
      revision = modRevision;
    } else if (event?.kind === 'etcd.deleted') {
      keys.delete(event.data.key);
      revision = event.data.revision;
    }
    for (let write = untraced[loaded]; write && write.after <= done; write = untraced[++loaded]) {
      keys.set(write.kv.key, write.kv);
      revision = Math.max(revision, write.kv.modRevision);
    }
  }
  return { revision, keys };
}

/** The objects in etcd after `position` events, sorted by key, and with their resourceVersions. */
export function objectsAt(run: Run, position: number): ReadonlyMap<string, KubeObject> {
  const versions = [...etcdAt(run, position).keys.values()].filter(({ key }) => key.startsWith('/registry/'));
  return new Map(
    versions
      .sort((a, b) => (a.key < b.key ? -1 : 1))
      .map(({ key, value, modRevision }) => {
        const stored = value as KubeObject;
        return [key, { ...stored, metadata: { ...stored.metadata, resourceVersion: String(modRevision) } }];
      }),
  );
}
