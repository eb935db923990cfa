/**
 * A cache that prefers the controller's own writes while they're newer than the watch. The watch lags a little, and a
 * write that's based on an old version fails.
 * Source: pkg/controller/volume/persistentvolume, `storeObjectUpdate`, 1.36.4.
 */
import { type KubeObject, objectKey } from '../api/object.ts';

export class NewestVersions<T extends KubeObject> {
  readonly #watched: ReadonlyMap<string, T>;
  readonly #written = new Map<string, T>();

  constructor(watched: ReadonlyMap<string, T>) {
    this.#watched = watched;
  }

  get(key: string): T | undefined {
    const watched = this.#watched.get(key);
    const written = this.#written.get(key);
    if (watched && written && versionOf(written) > versionOf(watched)) return written;
    this.#written.delete(key);
    return watched;
  }

  values(): T[] {
    return [...this.#watched.keys()].flatMap((key) => this.get(key) ?? []);
  }

  /** Remembers an object that the controller has just written, and returns it. */
  recordWrite(written: T): T {
    this.#written.set(objectKey(written), written);
    return written;
  }
}

const versionOf = ({ metadata }: KubeObject): bigint => BigInt(metadata.resourceVersion || 0);
