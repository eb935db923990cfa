import { mutate, validate } from './admission.ts';
import type { KubeObject } from './objects.ts';
import { Status } from './status.ts';
import type { Store } from './store.ts';
import { update } from './update.ts';

/** The rules for writing. A key looks like `pods/nginx`. */
export class Registry {
  readonly store: Store;

  constructor(store: Store) {
    this.store = store;
  }

  get(key: string): KubeObject {
    const stored = this.store.get(key);
    if (stored) return stored;
    throw new Status('NotFound', `${key} not found`);
  }

  create(key: string, sent: KubeObject): KubeObject {
    if (this.store.get(key))
      throw new Status('AlreadyExists', `${key} exists`);
    if (sent.kind === 'Pod') sent.status = { phase: 'Pending' };
    this.admit(sent);
    return this.store.put(key, sent);
  }

  update(key: string, sent: KubeObject): KubeObject {
    this.admit(sent);
    update(this.store, key, sent);
    return this.get(key);
  }

  bind(key: string, nodeName = ''): KubeObject {
    const pod = this.get(key);
    if (pod.spec?.nodeName)
      throw new Status('Conflict', `${key} already has a node`);
    const spec = { ...pod.spec, nodeName };
    return this.store.put(key, { ...pod, spec });
  }

  delete(key: string): KubeObject {
    const last = this.get(key);
    this.store.delete(key);
    return last;
  }

  admit(sent: KubeObject): void {
    if (sent.kind !== 'Pod') return;
    mutate(sent);
    validate(sent);
  }
}
