/**
 * Tracks the writes that a controller hasn't seen in its cache yet. With a stale cache, it would create objects
 * twice.
 * Source: k8s.io/endpointslice/util/endpointslice_tracker.go, 1.36.4.
 */
import { type KubeObject, objectKey } from '../api/object.ts';

interface Expected {
  /** The key of the written object's owner, such as an EndpointSlice's Service. */
  readonly owner: string;
  /** The resourceVersion to wait for, or Infinity when waiting for a deletion. */
  readonly version: number;
}

export class ExpectedVersions {
  readonly #expected = new Map<string, Expected>();

  /** Expects a write to show up in the cache, unless it's already there. */
  expectWrite(owner: string, object: KubeObject, cache: ReadonlyMap<string, KubeObject>): void {
    const key = objectKey(object);
    const cached = cache.get(key);
    const version = versionOf(object);
    if (!cached || versionOf(cached) < version) this.#expected.set(key, { owner, version });
  }

  expectDeletion(owner: string, object: KubeObject): void {
    this.#expected.set(objectKey(object), { owner, version: Number.POSITIVE_INFINITY });
  }

  /** Records that this version of an object is in the cache. Returns whether a write to it was pending. */
  observe(object: KubeObject): boolean {
    const key = objectKey(object);
    const expected = this.#expected.get(key);
    if (expected && expected.version <= versionOf(object)) this.#expected.delete(key);
    return expected !== undefined;
  }

  observeDeletion(object: KubeObject): boolean {
    return this.#expected.delete(objectKey(object));
  }

  isWaiting(owner: string): boolean {
    return [...this.#expected.values()].some((expected) => expected.owner === owner);
  }
}

const versionOf = ({ metadata }: KubeObject): number => Number(metadata.resourceVersion ?? 0);
