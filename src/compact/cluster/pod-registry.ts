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
  #generated = 0;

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
    if (old)
      for (const key of ['uid', 'resourceVersion'] as const)
        pod.metadata[key] ||= old.metadata[key] ?? '';
    else pod.metadata.uid = `pod-${this.#nextId}`;
    const { generateName } = Object(pod.metadata);
    while (generateName && !pod.metadata.name) {
      const name = `${generateName}${++this.#generated}`;
      if (!this.store.get(`pods/${name}`))
        pod.metadata.name = name;
    }
    checkPod(pod, old);
  }

  /** The hook gets a copy, so it can't change the Pod. */
  validate(pod: Pod): void {
    this.#hooks.validate(structuredClone(pod));
  }

  override get(key: string): KubeObject {
    if (this.store.get(key)) return super.get(key);
    throw new Status(
      'NotFound',
      `${describeKey(key)} not found`,
    );
  }

  override create(key: string, sent: KubeObject): KubeObject {
    if (sent.kind === 'Pod')
      return this.insert(this.admitPod(sent));
    this.#checkIsFree(key);
    return super.create(key, sent);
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
    const key = `pods/${pod.metadata.name}`;
    this.#checkIsFree(key);
    this.#nextId++;
    return this.store.put(key, pod);
  }

  #checkIsFree(key: string): void {
    if (!this.store.get(key)) return;
    const message = `${describeKey(key)} already exists`;
    throw new Status('AlreadyExists', message);
  }
}

/** `pods/nginx` becomes `pods "nginx"`. */
export const describeKey = (key: string): string =>
  key
    .replace(/^replicasets/, '$&.apps')
    .replace(/\/(.*)/, ' "$1"');

function copyWithDefaults(sent: KubeObject): Pod {
  const pod = JSON.parse(JSON.stringify(sent));
  const labels = pod.metadata?.labels ?? {};
  pod.metadata = { ...pod.metadata, labels };
  pod.spec = { containers: [], ...pod.spec };
  return pod;
}
