/**
 * One node's container runtime. It starts no processes. It
 * records what the node has, and refuses calls that come too
 * early, as containerd would.
 */

import { KNOWN_IMAGES, programIn, shortNameOf } from '../cluster/images.ts';
import { imageOf, type Pod } from '../cluster/objects.ts';
import { Mistake } from '../driver/bugs.ts';
import type { ChapterEvent } from './chapter-log.ts';
import { causeIn, type Journal } from './journal.ts';
import { noteMissingFields } from './notes/left-out.ts';
import { expectPod } from './reader-files.ts';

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

type Action = Extract<ChapterEvent, { type: 'runtime' }>['action'];

const CHANGES_PER_COMMAND = 100;

export class Runtime {
  #node: string;
  #range: string;
  #journal: Journal;
  /** By the Pod's UID, so a recreated Pod gets its own. */
  #sandboxes = new Map<string | undefined, PodSandbox>();
  #images = new Set<string>();
  #lastAddress = 1;
  #changes = 0;

  /** @param range how addresses begin, such as `10.244.1` */
  constructor(node: string, range: string, journal: Journal) {
    this.#node = node;
    this.#range = range;
    this.#journal = journal;
  }

  hasSandbox(pod: Pod): boolean {
    return this.#find('hasSandbox', pod) !== undefined;
  }

  hasImage(pod: Pod): boolean {
    expectPod('runtime.hasImage', pod);
    return this.#images.has(shortNameOf(imageOf(pod)));
  }

  /** An exited container counts, too. */
  hasContainer(pod: Pod): boolean {
    return this.#find('hasContainer', pod)?.container !== undefined;
  }

  /** The IP address of the Pod's sandbox. */
  addressOf(pod: Pod): string | undefined {
    return this.#find('addressOf', pod)?.address;
  }

  listSandboxes(): PodSandbox[] {
    return structuredClone([...this.#sandboxes.values()]);
  }

  /** Lists the latest container of each sandbox. */
  listContainers(): Container[] {
    return this.listSandboxes().flatMap(({ container }) =>
      container ? noteMissingFields('container', container, this.#journal) : [],
    );
  }

  /** Gives the Pod a place on the node, and an IP address. */
  runSandbox(pod: Pod): void {
    if (this.#find('runSandbox', pod)) this.#refuse('sandbox', pod, 'already has a sandbox');
    else if (this.#lastAddress === 254) this.#refuse('sandbox', pod, 'finds no free address');
    else {
      const address = `${this.#range}.${++this.#lastAddress}`;
      this.#sandboxes.set(pod.metadata.uid, { pod, address });
      this.#record('sandbox', pod, `sandbox for ${podNameOf(pod)}`);
    }
  }

  /** Downloads the Pod's image. Returns whether it exists. */
  pullImage(pod: Pod): boolean {
    expectPod('runtime.pullImage', pod);
    const image = shortNameOf(imageOf(pod));
    if (programIn(image)) {
      this.#images.add(image);
      this.#record('pull', pod, `pulls image ${image}`);
      return true;
    }
    if (this.#journal.isNews(`pull ${this.#node} ${pod.metadata.uid}`, image)) {
      this.#journal.note(KNOWN_IMAGES);
      this.#record('pull', pod, `can't pull ${image}`, `there's no image ${image}`);
    }
    return false;
  }

  /** Needs the Pod's sandbox and its image. */
  createContainer(pod: Pod): void {
    const sandbox = this.#find('createContainer', pod);
    const old = sandbox?.container;
    if (!sandbox) this.#refuse('create', pod, 'has no sandbox');
    else if (!this.hasImage(pod)) this.#refuse('create', pod, 'has no image');
    else if (old && old.state !== 'exited') this.#refuse('create', pod, 'already has a container');
    else {
      const restarts = old ? old.restarts + 1 : 0;
      sandbox.container = { pod, state: 'created', restarts };
      this.#record('create', pod, `container for ${podNameOf(pod)}`);
    }
  }

  /** Starts a new container. An exited one can't start. */
  startContainer(pod: Pod): void {
    const container = this.#find('startContainer', pod)?.container;
    if (container?.state === 'created') {
      container.state = 'running';
      this.#record('start', pod, `starts ${podNameOf(pod)}`);
    } else if (container?.state === 'running') this.#refuse('start', pod, 'is already running');
    else this.#refuse('start', pod, 'needs a new container');
  }

  /** Ends the container's process, if it's running. */
  stopContainer(pod: Pod): void {
    const container = this.#find('stopContainer', pod)?.container;
    if (container?.state !== 'running') return;
    container.state = 'exited';
    this.#record('exit', pod, `${podNameOf(pod)} exits`);
  }

  /** Removes the Pod's container and its sandbox. */
  removePod(pod: Pod): void {
    if (!this.#find('removePod', pod)) return;
    this.#sandboxes.delete(pod.metadata.uid);
    this.#record('remove', pod, `removes ${podNameOf(pod)}`);
  }

  /** The driver calls this before each command. */
  resetLimits(): void {
    this.#changes = 0;
  }

  #find(method: string, pod: Pod): PodSandbox | undefined {
    expectPod(`runtime.${method}`, pod);
    return this.#sandboxes.get(pod.metadata.uid);
  }

  #refuse(action: Action, pod: Pod, problem: string): void {
    const attempt = `${action} ${this.#node} ${pod.metadata.uid}`;
    const refusal = `${podNameOf(pod)} ${problem}`;
    if (this.#journal.isNews(attempt, refusal)) this.#record(action, pod, refusal, refusal);
  }

  #record(action: Action, pod: Pod, words: string, refusal?: string): void {
    const sandboxes = [...this.#sandboxes.values()].map(({ pod, address, container }) => ({
      pod: podNameOf(pod),
      address,
      ...(container && { container: container.state }),
      restarts: container?.restarts ?? 0,
    }));
    const cause = causeIn(action === 'start' ? 'report.ts' : 'sync.ts');
    this.#journal.record(
      'runtime',
      words,
      {
        type: 'runtime',
        pod: podNameOf(pod),
        node: this.#node,
        action,
        ...(refusal && { refusal }),
        contents: { images: [...this.#images], sandboxes },
      },
      action === 'exit' && !cause.line ? undefined : cause,
    );
    if (++this.#changes > CHANGES_PER_COMMAND)
      throw new Mistake(
        `Stopped after ${CHANGES_PER_COMMAND} changes on ${this.#node} for one command.`,
        'Only ask the runtime for what a Pod still lacks.',
      );
  }
}

const podNameOf = (pod: Pod): string => pod.metadata.name;
