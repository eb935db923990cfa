/**
 * Holds changes that the scheduler has made, but that the API server hasn't confirmed yet. A change is dropped once the
 * informer gets a newer version of the object. Source: plugins/volumebinding/passive_assume_cache.go, 1.36.4.
 */
import { type DeepReadonly, type KubeObject, objectKey } from '../../api/object.ts';

type Stored = DeepReadonly<Pick<KubeObject, 'metadata'>>;

export class AssumedObjects<T extends Stored> {
  readonly #assumed = new Map<string, T>();

  /** Returns `stored` with the scheduler's unconfirmed change, if there is one for this resourceVersion. */
  of(stored: T): T {
    const assumed = this.#assumed.get(objectKey(stored));
    return assumed && sameVersion(assumed, stored) ? assumed : stored;
  }

  assume(changed: T): void {
    this.#assumed.set(objectKey(changed), changed);
  }

  /** Undoes a change that the API server hasn't confirmed, if its resourceVersion matches `changed`. */
  restore(changed: T): void {
    const key = objectKey(changed);
    const assumed = this.#assumed.get(key);
    if (assumed && sameVersion(assumed, changed)) this.#assumed.delete(key);
  }
}

const sameVersion = (a: Stored, b: Stored): boolean =>
  (a.metadata.resourceVersion ?? '') === (b.metadata.resourceVersion ?? '');
