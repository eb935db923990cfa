/**
 * Restores `managedFields` in captured responses. The engine omits them when a client wouldn't print them
 * (see decision 003 in docs/decisions).
 */
import { deepFreeze, type KubeObject } from '../../api/object.ts';
import { afterWrite } from '../../apiserver/managed-fields/tracking.ts';
import { withManagedFields } from '../../apiserver/managed-fields/view.ts';
import { findKind } from '../../apiserver/resources/registry.ts';
import type { Storage } from '../../apiserver/storage/storage.ts';
import type { Trace } from '../../trace/trace.ts';

/** An object, a list, a Table, one of its rows, or a watch event. */
type Body = Partial<KubeObject> & {
  readonly items?: unknown;
  readonly rows?: unknown;
  readonly object?: unknown;
};

export function managedFieldsRestorer(trace: Trace, storage: Storage): (body: unknown) => unknown {
  const versions = new Map<string, KubeObject>();
  const add = (value: unknown, revision: number) => {
    const object = value as KubeObject;
    versions.set(`${object?.metadata?.uid} ${revision}`, object);
    // Also index by uid alone, because a deleted object is sent as its last version, but with a newer
    // revision.
    versions.set(`${object?.metadata?.uid}`, object);
  };
  for (const { kv } of trace.untraced) add(kv.value, kv.modRevision);
  for (const { data } of trace.ofKind('etcd.put')) add(data.value, data.revision);

  const fieldsOf = (object: KubeObject) => {
    const { uid, resourceVersion } = object.metadata;
    const stored = versions.get(`${uid} ${resourceVersion}`) ?? versions.get(`${uid}`);
    const ownership = storage.ownership(object) ?? (stored && storage.ownership(stored));
    if (ownership) return ownership.entries((live, write) => deepFreeze(afterWrite(live, write)));
    const resource = stored && findKind(stored.apiVersion, stored.kind);
    return resource && withManagedFields(resource, stored, undefined).metadata.managedFields;
  };

  const restore = (value: unknown): unknown => {
    if (typeof value !== 'object' || value === null) return value;
    const { items, rows, object, metadata } = value as Body;
    if (metadata?.uid) {
      const managedFields = metadata.managedFields ?? fieldsOf(value as KubeObject);
      return managedFields?.length ? { ...value, metadata: { ...metadata, managedFields } } : value;
    }
    if (Array.isArray(items)) return { ...value, items: items.map(restore) };
    if (Array.isArray(rows)) return { ...value, rows: rows.map(restore) };
    return object ? { ...value, object: restore(object) } : value;
  };
  return restore;
}
