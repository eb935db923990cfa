import type { KubeObject } from './objects.ts';

export interface Change {
  key: string;
  before: KubeObject | undefined;
  after: KubeObject | undefined;
}

type Watcher = (change: Change) => void;

export class Store {
  #objects = new Map<string, KubeObject>();
  #log: Change[] = [];
  #watchers = new Set<Watcher>();

  /** How many changes there have been. */
  get revision(): number {
    return this.#log.length;
  }

  get(key: string): KubeObject | undefined {
    return this.#objects.get(key);
  }

  list(): KubeObject[] {
    return [...this.#objects.values()];
  }

  put(key: string, object: KubeObject): KubeObject {
    const after = structuredClone(object);
    after.metadata.resourceVersion = String(this.revision + 1);
    this.#commit({ key, before: this.get(key), after });
    return after;
  }

  delete(key: string): void {
    const before = this.get(key);
    if (before) this.#commit({ key, before, after: undefined });
  }

  /** Reports each change after `revision`, until stopped. */
  watch(revision: number, watcher: Watcher): () => void {
    for (const past of this.#log.slice(revision)) watcher(past);
    this.#watchers.add(watcher);
    return () => this.#watchers.delete(watcher);
  }

  #commit(change: Change): void {
    if (change.after)
      this.#objects.set(change.key, change.after);
    else this.#objects.delete(change.key);
    this.#log.push(change);
    for (const watcher of this.#watchers) watcher(change);
  }
}
