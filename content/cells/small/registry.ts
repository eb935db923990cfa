import { mutate, validate } from './admission.ts';
import type { KubeObject } from './objects.ts';
import { Status } from './status.ts';
import type { Store } from './store.ts';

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
    return this.#admit(key, sent);
  }

  update(key: string, sent: KubeObject): KubeObject {
    const current = this.get(key).metadata.resourceVersion;
    const seen = sent.metadata?.resourceVersion;
    if (seen && seen !== current)
      throw new Status('Conflict', `${key} has been modified`);
    return this.#admit(key, sent);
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

  #admit(key: string, sent: KubeObject): KubeObject {
    const name = sent.metadata?.name ?? '';
    const ownKey = `${sent.kind?.toLowerCase()}s/${name}`;
    if (key !== ownKey || !/^[a-z0-9.-]+$/.test(name))
      throw new Status('BadRequest', 'invalid kind or name');
    if (sent.kind === 'Pod') {
      mutate(sent);
      validate(sent);
    }
    return this.store.put(key, sent);
  }
}
