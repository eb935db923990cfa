/** Encodes a stored object as the bytes that `etcdctl get KEY` would return from a real etcd. */

import type { KubeObject } from '../../api/object.ts';
import { encodeObject, readObject } from '../../api/protobuf/envelope.ts';
import type { KeyValue } from '../../api/types/key-value.ts';
import type { Displayable, View } from '../../display/display.ts';
import { type Etcd, prefixEnd } from '../../etcd/etcd.ts';
import { withManagedFields } from '../managed-fields/view.ts';
import type { Server } from '../request/request-context.ts';
import { findKind } from '../resources/registry.ts';
import { dumpRows } from './protobuf-dump.ts';

/** How many similar keys the error for a missing key lists. */
const SUGGESTED_KEYS_MAX = 5;

/** What etcd has stored for a key. `display` shows the bytes, field by field. */
export class StoredValue implements Displayable {
  /** The key, such as `/registry/pods/default/nginx`. */
  readonly key: string;
  /** The revision at which the key was created. */
  readonly createRevision: number;
  /** The revision of the key's last change, which is also the object's `resourceVersion`. */
  readonly modRevision: number;
  /** How many times the key has been written since it was created, starting with 1. */
  readonly version: number;
  /** The bytes: `k8s\0`, and then the object as protobuf. */
  readonly bytes: Uint8Array;

  constructor({ key, createRevision, modRevision, version }: KeyValue, bytes: Uint8Array) {
    this.key = key;
    this.createRevision = createRevision;
    this.modRevision = modRevision;
    this.version = version;
    this.bytes = bytes;
  }

  /** The object, decoded from `bytes`. It has no `resourceVersion`, because that comes from `modRevision`. */
  get object(): KubeObject {
    return readObject(this.bytes).object;
  }

  view(): View {
    const { key, bytes, createRevision, modRevision, version } = this;
    return {
      kind: 'bytes',
      title: `${key}: ${bytes.length} bytes`,
      rows: dumpRows(bytes, readObject(bytes)),
      caption: `Created at revision ${createRevision}, last written at revision ${modRevision}: version ${version}.`,
    };
  }
}

/** Reads a key as a real etcd would store it. Throws an Error if it doesn't exist at that revision. */
export async function readStoredValue(
  { sim, storage }: Pick<Server, 'sim' | 'storage'>,
  etcd: Etcd,
  key: string,
  revision = 0,
): Promise<StoredValue> {
  const [kv] = etcd.peekRange({ key, revision });
  if (!kv) throw new Error(describeMissingKey(etcd, key, revision));
  const value = kv.value as KubeObject;
  const known =
    findKind(value.apiVersion, value.kind) ??
    (await sim.load(() => import('../resources/more-kinds.ts'))).findMoreKind(value.apiVersion, value.kind);
  const resource = known?.loadWhole ? await sim.load(known.loadWhole) : known;
  const isJson = /^api(extensions|registration)\.k8s\.io\//.test(value.apiVersion);
  const stored = (kv.version === 1 && resource?.asCreated?.(value)) || value;
  const bytes =
    resource && !isJson && encodeObject(withManagedFields(resource, stored, storage.ownership(value)));
  if (!bytes)
    throw new Error(`${key} holds a kind that has no protobuf form: the API server stores it as JSON`);
  return new StoredValue(kv, bytes);
}

function describeMissingKey(etcd: Etcd, key: string, revision: number): string {
  const none = `etcd has no key ${key}${revision > 0 ? ` at revision ${revision}` : ''}`;
  const parts = key.split('/');
  for (let length = parts.length - 1; length > 1; length--) {
    const folder = `${parts.slice(0, length).join('/')}/`;
    const near = etcd.peekRange({ key: folder, rangeEnd: prefixEnd(folder), revision });
    const names = near.slice(0, SUGGESTED_KEYS_MAX).map((kv) => kv.key);
    if (near.length > SUGGESTED_KEYS_MAX)
      return `${none}; below ${folder} are ${names.join(', ')} and others`;
    if (near.length > 0) return `${none}; below ${folder} there is ${names.join(', ')}`;
  }
  return `${none}: keys begin with /registry/, such as /registry/pods/default/nginx`;
}
