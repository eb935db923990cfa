import type { KubeObject } from '../objects.ts';
import { Registry } from '../registry.ts';
import { Status } from '../status.ts';
import type { Store } from '../store.ts';
import { update } from '../update.ts';
import { checkPod } from './check-pod.ts';
import { isSame, type Pod } from './objects.ts';

/** The exports of admission.ts. */
export interface Hooks {
  mutate(pod: Pod): void;
  validate(pod: Pod): void;
}

/** The API server's rules for writing a Pod. */
export class PodRegistry extends Registry {
  #hooks: Hooks;
  #nextId = 1;

  constructor(store: Store, hooks: Hooks) {
    super(store);
    this.#hooks = hooks;
  }

  /** Uses Kubernetes' order. A stage throws to reject a Pod. */
  admitPod(sent: KubeObject, old?: Pod): Pod {
    const pod = this.mutate(copyWithDefaults(sent));
    this.applyOwnRules(pod, old);
    this.validate(pod);
    return pod;
  }

  mutate(pod: Pod): Pod {
    this.#hooks.mutate(pod);
    return copyWithDefaults(pod);
  }

  /** Neither a client nor a hook can choose the status. */
  applyOwnRules(pod: Pod, old?: Pod): void {
    pod.status = old?.status ?? { phase: 'Pending' };
    pod.metadata.uid =
      old?.metadata.uid ?? `pod-${this.#nextId}`;
    checkPod(pod, old);
  }

  /** The hook gets a copy, so it can't change the Pod. */
  validate(pod: Pod): void {
    this.#hooks.validate(structuredClone(pod));
  }

  override create(key: string, sent: KubeObject): KubeObject {
    if (sent.kind !== 'Pod') return super.create(key, sent);
    return this.insert(this.admitPod(sent));
  }

  override update(key: string, sent: KubeObject): KubeObject {
    if (sent.kind !== 'Pod') return super.update(key, sent);
    const old = this.get(key) as Pod;
    const pod = this.admitPod(sent, old);
    if (!isSame(pod, old)) update(this.store, key, pod);
    return this.get(key);
  }

  override bind(key: string, nodeName = ''): KubeObject {
    const { metadata, spec } = this.get(key);
    if (!spec?.nodeName) return super.bind(key, nodeName);
    throw new Status(
      'Conflict',
      'Operation cannot be fulfilled on pods/binding ' +
        `"${metadata.name}": pod ${metadata.name} is already ` +
        `assigned to node "${spec.nodeName}"`,
    );
  }

  /** Stores a new Pod, which `mutate` may have renamed. */
  insert(pod: Pod): KubeObject {
    const { name } = pod.metadata;
    if (this.store.get(`pods/${name}`))
      throw new Status(
        'AlreadyExists',
        `pods "${name}" already exists`,
      );
    this.#nextId++;
    return this.store.put(`pods/${name}`, pod);
  }
}

function copyWithDefaults(sent: KubeObject): Pod {
  const pod = JSON.parse(JSON.stringify(sent));
  const labels = pod.metadata?.labels ?? {};
  pod.metadata = { ...pod.metadata, labels };
  pod.spec = { containers: [], ...pod.spec };
  return pod;
}
