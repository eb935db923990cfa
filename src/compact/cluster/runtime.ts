/**
 * One node's container runtime. It starts no processes. It
 * records what the node has, and refuses calls that come too
 * early, as containerd would.
 */

import { programIn, shortNameOf } from './images.ts';
import { imageOf, type Pod } from './objects.ts';

export interface Container {
  pod: Pod;
  state: 'created' | 'running' | 'exited';
  /** How many containers the sandbox had before this one. */
  restarts: number;
}

export interface PodSandbox {
  pod: Pod;
  address: string;
  container?: Container;
}

export type RuntimeAction =
  'sandbox' | 'pull' | 'create' | 'start' | 'exit' | 'remove';

export abstract class Runtime {
  /** By the Pod's UID, so a recreated Pod gets its own. */
  protected sandboxes = new Map<unknown, PodSandbox>();
  protected images = new Set<string>();
  #range: string;
  #lastAddress = 1;

  /** @param range how addresses begin, such as `10.244.1` */
  constructor(range: string) {
    this.#range = range;
  }

  hasSandbox(pod: Pod): boolean {
    return this.#find(pod) !== undefined;
  }

  hasImage(pod: Pod): boolean {
    return this.images.has(shortNameOf(imageOf(pod)));
  }

  /** An exited container counts, too. */
  hasContainer(pod: Pod): boolean {
    return this.#find(pod)?.container !== undefined;
  }

  /** The IP address of the Pod's sandbox. */
  addressOf(pod: Pod): string | undefined {
    return this.#find(pod)?.address;
  }

  listSandboxes(): PodSandbox[] {
    return structuredClone([...this.sandboxes.values()]);
  }

  /** Lists the latest container of each sandbox. */
  listContainers(): Container[] {
    return this.listSandboxes().flatMap(
      ({ container }) => container ?? [],
    );
  }

  /** Gives the Pod a place on the node, and an IP address. */
  runSandbox(pod: Pod): void {
    if (this.#find(pod))
      this.onRefused('sandbox', pod, 'already has a sandbox');
    else if (this.#lastAddress === 254)
      this.onRefused('sandbox', pod, 'finds no free address');
    else {
      const address = `${this.#range}.${++this.#lastAddress}`;
      this.sandboxes.set(pod.metadata.uid, { pod, address });
      this.onDone('sandbox', pod);
    }
  }

  /** Downloads the Pod's image. Returns whether it exists. */
  pullImage(pod: Pod): boolean {
    const image = shortNameOf(imageOf(pod));
    if (programIn(image)) {
      this.images.add(image);
      this.onDone('pull', pod);
      return true;
    }
    this.onRefused('pull', pod, `there's no image ${image}`);
    return false;
  }

  /** Needs the Pod's sandbox and its image. */
  createContainer(pod: Pod): void {
    const sandbox = this.#find(pod);
    const old = sandbox?.container;
    if (!sandbox)
      this.onRefused('create', pod, 'has no sandbox');
    else if (!this.hasImage(pod))
      this.onRefused('create', pod, 'has no image');
    else if (old && old.state !== 'exited')
      this.onRefused('create', pod, 'already has a container');
    else {
      const restarts = old ? old.restarts + 1 : 0;
      sandbox.container = { pod, state: 'created', restarts };
      this.onDone('create', pod);
    }
  }

  /** Starts a new container. An exited one can't start. */
  startContainer(pod: Pod): void {
    const container = this.#find(pod)?.container;
    if (container?.state === 'created') {
      container.state = 'running';
      this.onDone('start', pod);
    } else if (container?.state === 'running')
      this.onRefused('start', pod, 'is already running');
    else this.onRefused('start', pod, 'needs a new container');
  }

  /** Ends the container's process, if it's running. */
  stopContainer(pod: Pod): void {
    const container = this.#find(pod)?.container;
    if (container?.state !== 'running') return;
    container.state = 'exited';
    this.onDone('exit', pod);
  }

  /** Removes the Pod's container and its sandbox. */
  removePod(pod: Pod): void {
    if (!this.#find(pod)) return;
    this.sandboxes.delete(pod.metadata.uid);
    this.onDone('remove', pod);
  }

  #find(pod: Pod): PodSandbox | undefined {
    return this.sandboxes.get(pod.metadata.uid);
  }

  /** The book adds each result to the log. */
  protected abstract onDone(
    action: RuntimeAction,
    pod: Pod,
  ): void;

  protected abstract onRefused(
    action: RuntimeAction,
    pod: Pod,
    problem: string,
  ): void;
}
