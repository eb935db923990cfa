/** The `api` that a chapter's file gets. */
import { host } from '#engine';
import type { Server } from '../api-server.ts';
import { podPath, Refused } from '../client.ts';
import { isSame, type Node, type Pod, type PodStatus } from '../cluster/objects.ts';
import { Mistake } from '../driver/bugs.ts';
import { CheckedClient } from '../driver/checked-client.ts';
import type { Place } from '../driver/store-log.ts';
import type { KubeObject } from '../objects.ts';
import { causeIn, type Journal, senderOf } from './journal.ts';
import { expectPod } from './reader-files.ts';

type WatchEvent = 'ADDED' | 'MODIFIED' | 'DELETED';

export class ChapterClient extends CheckedClient {
  readonly journal: Journal;
  #file: string;
  #name: string;
  #isDown = false;
  /** The UIDs of the Pods whose first copy is in the log. */
  #seen = new Set<string | undefined>();
  /** The stack of the reader's latest call of `updateStatus`, which only sends its request later. */
  #statusCall: Error | undefined;
  lastReaction: Promise<void> = Promise.resolve();

  constructor(name: string, file: string, journal: Journal, server?: Server) {
    super(
      name,
      journal.network,
      server ??
        ((request) => {
          const cause = request.method === 'GET' ? undefined : causeIn(file, this.#statusCall);
          return journal.network.connect(name, cause)(request);
        }),
    );
    this.journal = journal;
    this.#file = file;
    this.#name = name;
    this.onError = (error) => {
      if (this.#statusCall) Object.assign(Object(error), { stack: this.#statusCall.stack });
      // A refused write already has its row.
      if (!(error instanceof Refused)) journal.fail(file, error);
    };
  }

  override stop(): void {
    this.#isDown = true;
    super.stop();
  }

  #recordCopy({ kind, metadata, spec }: Pod, change: WatchEvent, cause: Place): void {
    const to = senderOf(this.#name);
    const isNew = change !== 'DELETED' && !this.#seen.has(metadata.uid);
    const isNews = to.node ? isNew || change === 'DELETED' : isNew && !spec?.nodeName;
    if (kind !== 'Pod' || to.part === 'kubectl' || !isNews) return;
    this.#seen.add(metadata.uid);
    const pod = metadata.name;
    const words = [to.node, 'sees', pod, change === 'DELETED' && 'deleted'].filter(Boolean).join(' ');
    this.journal.record(to.part, words, { type: 'watched', pod, to, change }, cause);
  }

  /** @param path `/pods` or `/nodes` */
  override list(path: string): Promise<Pod[]> {
    return super.list(path) as Promise<Pod[]>;
  }

  /** Calls `react` for each change, one after the other. */
  override watch(path: string, react: (pod: Pod, event: WatchEvent) => unknown): Promise<void> {
    // A client's watches share one queue, so they never race.
    const cause = causeIn(this.#file);
    const enqueue = (pod: KubeObject, event: WatchEvent) => {
      if (this.#isDown) return;
      this.#recordCopy(pod as Pod, event, cause);
      this.lastReaction = this.lastReaction.then(() =>
        this.attempt(async () => {
          host.entering(this.#file);
          await react(pod as Pod, event);
        }),
      );
    };
    // Pass on anything else, so that it gets its error.
    const reaction = typeof react === 'function' ? enqueue : react;
    return super.watch(path, reaction).catch(this.onError);
  }

  /** Asks the API server to write the node into the Pod. */
  override bind(pod: KubeObject, node: Pick<Node, 'name'> | KubeObject): Promise<void> {
    if (node instanceof Promise)
      throw new Mistake('api.bind needs a node, and got a promise.', 'Write await in front of pickNode.');
    const { name = Object(node).metadata?.name } = Object(node);
    if (typeof name !== 'string')
      throw new Mistake(
        `api.bind needs a node, and got ${JSON.stringify(node)}.`,
        "Pass the node that pickNode found, or { name: 'node-1' }.",
      );
    return super.bind(pod, { kind: 'Node', metadata: { name } });
  }

  /**
   * Sends `PUT …/pods/NAME/status`. Like a real kubelet, this
   * skips a status that's unchanged, and a Pod that's gone.
   */
  updateStatus(pod: Pod, status: PodStatus): Promise<void> {
    expectPod('api.updateStatus', pod);
    const call = new Error();
    const update = async (): Promise<void> => {
      // Wait, so that a missing await is blamed on this call.
      await undefined;
      const pods = await this.list('/pods');
      const stored = pods.find(({ metadata }) => metadata.uid === pod.metadata.uid);
      if (!stored || isSame(stored.status, status)) return;
      this.#statusCall = call;
      const sending = this.send('PUT', `${podPath(pod)}/status`, { status });
      this.#statusCall = undefined;
      await sending;
    };
    for (const field of ['phase', 'reason', 'podIP'] as const)
      if (typeof (status?.[field] ?? '') !== 'string')
        throw new Mistake(
          `The status needs a string as its ${field}.`,
          'If that value comes from an async function, write await in front of the call.',
        );
    return this.follow('updateStatus', update());
  }
}
