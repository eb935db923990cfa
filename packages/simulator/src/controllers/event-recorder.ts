/**
 * Records Events of the core group. A separate process sends them in order, so controllers don't wait. A repeated
 * Event increases the count of the first one. From the tenth Event that differs only in its message, they're combined
 * into one. After 25 Events about an object, only one is sent every five minutes.
 * Source: client-go tools/record, event.go and events_cache.go, 1.36.4.
 */

import type { ApiClient } from '../api/client/client.ts';
import type { ObjectReference } from '../api/generated/core-v1.ts';
import type { DeepReadonly, KubeObject } from '../api/object.ts';
import { objectReference } from '../api/object-reference.ts';
import { succeeds } from '../api/status.ts';
import { Channel } from '../sim/channel.ts';
import type { Simulation } from '../sim/simulation.ts';
import { EPOCH_SECONDS, type Micros, rfc3339, seconds } from '../sim/time.ts';
import { BoundedMap } from './bounded-map.ts';

const SIMILAR_MAX = 10;
const SIMILAR_SPAN = seconds(600);
const BURST = 25;
const REFILL_SPAN = seconds(300);

export type EventType = 'Normal' | 'Warning';

interface QueuedEvent {
  readonly regarding: ObjectReference;
  readonly type: EventType;
  readonly reason: string;
  readonly message: string;
  readonly at: Micros;
}

/** An Event that has been sent. A duplicate increases its count. */
interface SentEvent {
  readonly name: string;
  count: number;
}

export class EventRecorder {
  readonly #sim: Simulation;
  readonly #client: ApiClient;
  readonly #component: string;
  readonly #queue: Channel<QueuedEvent>;
  readonly #sent = new BoundedMap<SentEvent>();
  readonly #similar = new BoundedMap<{ readonly messages: Set<string>; at: Micros }>();
  /** A token bucket for each object and Event type, stored as the time at which the bucket was empty. */
  readonly #spent = new BoundedMap<number>();
  #recorded = 0;
  #started = false;

  /** @param component the source of the Events, such as `deployment-controller` */
  constructor(sim: Simulation, client: ApiClient, component: string) {
    this.#sim = sim;
    this.#client = client;
    this.#component = component;
    this.#queue = new Channel(sim, 'an Event to send');
  }

  /** Queues an Event, without waiting for it to be sent. If the API server rejects it, it's dropped. */
  event(regarding: DeepReadonly<KubeObject>, type: EventType, reason: string, message: string): void {
    this.#queue.send({ regarding: objectReference(regarding), type, reason, message, at: this.#sim.now });
    if (this.#started) return;
    this.#started = true;
    this.#sim.spawn(`${this.#component} events`, async () => {
      for (let event = await this.#queue.receive(); event; event = await this.#queue.receive())
        await succeeds(this.#send(event));
    });
  }

  async #send(event: QueuedEvent): Promise<void> {
    const { regarding, type, reason, at } = event;
    const { key, message } = this.#correlate(event);
    if (this.#isSpam(`${regarding.uid}\n${type}`, at)) return;
    const { namespace = 'default' } = regarding;
    const path = `/api/v1/namespaces/${namespace}/events`;
    const time = rfc3339(at);
    const earlier = this.#sent.get(key);
    if (earlier) {
      earlier.count++;
      const change = { count: earlier.count, lastTimestamp: time, message };
      const type = 'application/strategic-merge-patch+json';
      await this.#client.patch(`${path}/${earlier.name}`, type, change);
      return;
    }
    const nanos =
      BigInt(EPOCH_SECONDS) * 1_000_000_000n + BigInt(at) * 1_000n + BigInt(this.#recorded++ % 1_000);
    const name = `${regarding.name}.${nanos.toString(16)}`;
    this.#sent.set(key, { name, count: 1 });
    await this.#client.create(path, {
      kind: 'Event',
      apiVersion: 'v1',
      metadata: { name, namespace },
      involvedObject: regarding,
      ...{ reason, message, source: { component: this.#component } },
      ...{ firstTimestamp: time, lastTimestamp: time, count: 1, type, eventTime: null },
      ...{ reportingComponent: this.#component, reportingInstance: '' },
    });
  }

  /** Returns the key that duplicates of this Event share, and the message to send. */
  #correlate({ regarding, type, reason, message, at }: QueuedEvent): { key: string; message: string } {
    const group = [regarding.uid, type, reason].join('\n');
    let similar = this.#similar.get(group);
    if (!similar || at - similar.at > SIMILAR_SPAN) similar = { messages: new Set(), at };
    this.#similar.set(group, similar);
    similar.messages.add(message);
    similar.at = at;
    if (similar.messages.size < SIMILAR_MAX) return { key: `${group}\n${message}`, message };
    similar.messages.delete([...similar.messages][0] ?? '');
    return { key: group, message: `(combined from similar events): ${message}` };
  }

  #isSpam(object: string, at: Micros): boolean {
    const spent = Math.max(this.#spent.get(object) ?? Number.NEGATIVE_INFINITY, at - BURST * REFILL_SPAN);
    if (spent + REFILL_SPAN > at) return true;
    this.#spent.set(object, spent + REFILL_SPAN);
    return false;
  }
}
