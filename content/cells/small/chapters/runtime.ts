/**
 * A pretend container runtime. It starts no processes. It only
 * records what a node has, and refuses calls that come too
 * early, as containerd would.
 */
import type { Network } from '../../../../src/compact/driver/network.ts';
import type { KubeObject } from '../../../../src/compact/objects.ts';

export interface Container {
  pod: KubeObject;
  state: 'created' | 'running' | 'exited';
  /** How many containers the Pod had before this one. */
  restarts: number;
}

const nameOf = (pod: KubeObject): string => pod.metadata.name;
const imageOf = (pod: KubeObject): string =>
  pod.spec?.containers?.[0]?.image ?? '';

export class Runtime {
  /** Each sandbox's IP address, by the name of its Pod. */
  readonly sandboxes = new Map<string, string>();
  /** Each Pod's latest container, by the name of the Pod. */
  readonly containers = new Map<string, Container>();
  #images = new Set<string>();
  #lastAddress = 1;
  #watchers: ((container: Container) => void)[] = [];
  #network: Network;

  /** Each call adds a row to the log of `network`. */
  constructor(network: Network) {
    this.#network = network;
  }

  hasSandbox(pod: KubeObject): boolean {
    return this.sandboxes.has(nameOf(pod));
  }

  hasImage(pod: KubeObject): boolean {
    return this.#images.has(imageOf(pod));
  }

  hasContainer(pod: KubeObject): boolean {
    return this.containers.has(nameOf(pod));
  }

  runSandbox(pod: KubeObject): void {
    if (this.hasSandbox(pod))
      this.#refuse('sandbox exists', pod);
    else {
      const address = `10.244.1.${++this.#lastAddress}`;
      this.sandboxes.set(nameOf(pod), address);
      this.#log(`sandbox for ${nameOf(pod)}`);
    }
  }

  pullImage(pod: KubeObject): void {
    this.#images.add(imageOf(pod));
    this.#log(`pulls image ${imageOf(pod)}`);
  }

  createContainer(pod: KubeObject): void {
    const old = this.containers.get(nameOf(pod));
    if (!this.hasSandbox(pod)) this.#refuse('no sandbox', pod);
    else if (!this.hasImage(pod)) this.#refuse('no image', pod);
    else if (old && old.state !== 'exited')
      this.#refuse('container exists', pod);
    else {
      const restarts = old ? old.restarts + 1 : 0;
      this.#log(`container for ${nameOf(pod)}`);
      this.#change({ pod, state: 'created', restarts });
    }
  }

  startContainer(pod: KubeObject): void {
    const container = this.containers.get(nameOf(pod));
    if (container?.state !== 'created')
      this.#refuse('no new container', pod);
    else {
      this.#log(`starts ${nameOf(pod)}`);
      this.#change({ ...container, state: 'running' });
    }
  }

  /** Removes the Pod's container and its sandbox. */
  removePod(pod: KubeObject): void {
    this.containers.delete(nameOf(pod));
    this.sandboxes.delete(nameOf(pod));
    this.#log(`removes ${nameOf(pod)}`);
  }

  /** Ends a Pod's process. Returns false if it has none. */
  crash(name: string): boolean {
    const container = this.containers.get(name);
    if (container?.state !== 'running') return false;
    this.#log(`${name} exits`);
    this.#change({ ...container, state: 'exited' });
    return true;
  }

  /**
   * Calls `react` for each change of a container, one after
   * the other. The watch only ends if `react` throws.
   */
  watch(
    react: (container: Container) => unknown,
  ): Promise<void> {
    return new Promise((_, reject) => {
      let last: Promise<unknown> = Promise.resolve();
      this.#watchers.push((container) => {
        last = last.then(() => react(container));
        last.catch(reject);
      });
    });
  }

  #change(container: Container): void {
    this.containers.set(nameOf(container.pod), container);
    for (const watcher of this.#watchers) watcher(container);
  }

  #log(text: string): void {
    this.#network.add({ kind: 'log', sender: 'runtime', text });
  }

  #refuse(reason: string, pod: KubeObject): void {
    this.#network.add({
      kind: 'refusal',
      sender: 'runtime',
      reason: `${reason} for ${nameOf(pod)}`,
      message: '',
      byAdmission: false,
    });
  }
}
