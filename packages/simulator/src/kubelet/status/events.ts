/**
 * Records Kubernetes Events about Pods. A background loop posts the Events in order, so callers don't wait.
 * A repeated Event increases the count of the first one.
 * Source: client-go tools/record, `eventBroadcaster` and `EventCorrelator`.
 */

import type { Node, Pod } from '../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../api/object.ts';
import { succeeds } from '../../api/status.ts';
import { Channel } from '../../sim/channel.ts';
import type { Step } from '../../sim/step.ts';
import { EPOCH_SECONDS, rfc3339 } from '../../sim/time.ts';
import type { KubeletCore } from '../kubelet-core.ts';
import { correlate, type EventHistory, type RecordedEvent } from './event-correlator.ts';

export class EventRecorder {
  /**
   * The Events that were posted about each Pod, by Pod uid. Events about the Node have the key `undefined`.
   */
  readonly histories: Map<string | undefined, EventHistory> = new Map();
  readonly #context: KubeletCore;
  readonly #queue: Channel<[path: string, event: RecordedEvent, step: Step | undefined]>;
  #recorded = 0;
  #isStarted = false;

  constructor(context: KubeletCore) {
    this.#context = context;
    this.#queue = new Channel(context.sim, 'an Event to post');
  }

  start(): void {
    if (this.#isStarted) return;
    this.#isStarted = true;
    this.#queue.spawnReceiver(`${this.#context.name} events`, async () => {
      for (let next = await this.#queue.receive(); next; next = await this.#queue.receive())
        await this.#post(...next);
    });
  }

  /** Records an Event. If the Event is about one container, pass that container's name as `container`. */
  record(
    about: DeepReadonly<Pod | Node>,
    type: 'Normal' | 'Warning',
    reason: string,
    message: string,
    container?: string,
  ): void {
    const { sim, nodeName } = this.#context;
    const { name, namespace = 'default', uid, resourceVersion } = about.metadata;
    const nanos =
      BigInt(EPOCH_SECONDS) * 1_000_000_000n + BigInt(sim.now) * 1_000n + BigInt(this.#recorded++ % 1_000);
    const time = rfc3339(sim.now);
    const fieldPath =
      'containers' in about.spec && container && `spec.${listOf(about.spec, container)}{${container}}`;
    const event = {
      kind: 'Event',
      apiVersion: 'v1',
      metadata: { name: `${name}.${nanos.toString(16)}`, namespace },
      involvedObject:
        'containers' in about.spec
          ? {
              kind: 'Pod',
              namespace,
              name,
              uid,
              apiVersion: 'v1',
              resourceVersion,
              ...(fieldPath && { fieldPath }),
            }
          : { kind: 'Node', name, apiVersion: 'v1' },
      reason,
      message,
      source: { component: 'kubelet', host: nodeName },
      firstTimestamp: time,
      lastTimestamp: time,
      count: 1,
      type,
      eventTime: null,
      reportingComponent: 'kubelet',
      reportingInstance: nodeName,
    };
    this.#queue.send([`/api/v1/namespaces/${namespace}/events`, event as RecordedEvent, sim.step]);
  }

  async #post(path: string, event: RecordedEvent, step: Step | undefined): Promise<void> {
    const { sim } = this.#context;
    sim.step = step;
    const history = this.histories.get(event.involvedObject.uid) ?? { events: [], budgets: new Map() };
    this.histories.set(event.involvedObject.uid, history);
    // Like a real kubelet, drop the Event if the API server rejects it.
    await succeeds(correlate(this.#context, path, event, history));
  }
}

/** The name of the list in the Pod's spec that holds the container. */
const listOf = (spec: DeepReadonly<Pod['spec']>, name: string): string =>
  (['initContainers', 'ephemeralContainers'] as const).find((list) =>
    spec[list]?.some((container) => container.name === name),
  ) ?? 'containers';
