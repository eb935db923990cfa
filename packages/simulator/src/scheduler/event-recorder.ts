/**
 * Sends events.k8s.io/v1 Events in the background, like client-go's recorder.
 *
 * An Event is a repeat if an earlier Event had the same reason, object and object `resourceVersion`.
 * The recorder sends the first repeat right away, which starts a "series". After that, it only counts the
 * repeats, and sends the count every half hour. After six minutes without a repeat, the series ends, and the
 * recorder sends the final count.
 * Source: client-go tools/events, event_recorder.go and event_broadcaster.go, 1.36.4.
 */

import type { ApiClient } from '../api/client/client.ts';
import type { ObjectReference } from '../api/generated/core-v1.ts';
import { type DeepReadonly, type KubeObject, type MicroTime, objectKey } from '../api/object.ts';
import { objectReference } from '../api/object-reference.ts';
import { errorCodeOf } from '../api/status.ts';
import { perSimulation } from '../sim/per-simulation.ts';
import type { Simulation } from '../sim/simulation.ts';
import { EPOCH_SECONDS, type Micros, micros, rfc3339Micro, seconds } from '../sim/time.ts';

const FINISH_SPAN = seconds(6 * 60);
const REFRESH_SPAN = seconds(30 * 60);
const TRIES_MAX = 12;
const RETRY_SPAN = seconds(10);

/** The time in the last Event's name. The recorders of all scheduler profiles share it. */
const lastEventOf = perSimulation(() => ({ nanos: 0n }));

export interface EventRecorderOptions {
  readonly sim: Simulation;
  readonly client: ApiClient;
  /** The component that reports the Events, such as `default-scheduler`. */
  readonly reportingController: string;
  readonly hostname: string;
}

interface Recorded extends KubeObject {
  readonly eventTime: MicroTime;
  readonly regarding: ObjectReference;
  readonly related?: ObjectReference;
  series?: { count: number; lastObservedTime: MicroTime };
}

export class EventRecorder {
  readonly #options: EventRecorderOptions;
  readonly #cache = new Map<string, { readonly event: Recorded; at: Micros }>();
  #ticking = false;

  constructor(options: EventRecorderOptions) {
    this.#options = options;
  }

  /** Sends an Event in the background. An Event that the API server rejects is dropped. */
  event(
    regarding: DeepReadonly<KubeObject>,
    related: DeepReadonly<KubeObject> | undefined,
    type: 'Normal' | 'Warning',
    reason: string,
    action: string,
    note: string,
  ): void {
    const { sim, reportingController, hostname } = this.#options;
    const at = sim.now;
    const now = (BigInt(EPOCH_SECONDS) * 1_000_000n + BigInt(at)) * 1_000n;
    // The time makes an Event's name unique, but the simulated clock can stand still between two Events.
    const last = lastEventOf(sim);
    const nanos = (last.nanos = now > last.nanos ? now : last.nanos + 1n);
    const namespace = regarding.metadata.namespace ?? 'default';
    const event: Recorded = {
      kind: 'Event',
      apiVersion: 'events.k8s.io/v1',
      metadata: { name: `${regarding.metadata.name}.${nanos.toString(16)}`, namespace },
      eventTime: rfc3339Micro(at),
      ...{ reportingController, reportingInstance: `${reportingController}-${hostname}`, action, reason },
      regarding: objectReference(regarding),
      ...(related && { related: objectReference(related) }),
      ...{ note, type },
      ...{ deprecatedSource: {}, deprecatedFirstTimestamp: null, deprecatedLastTimestamp: null },
    };
    const key = JSON.stringify([type, action, reason, event.regarding, event.related]);
    const cached = this.#cache.get(key);
    if (!cached) this.#cache.set(key, { event, at });
    this.#tick();
    if (!cached) return this.#send(event);
    cached.at = at;
    const { series } = cached.event;
    cached.event.series = { count: (series?.count ?? 1) + 1, lastObservedTime: rfc3339Micro(at) };
    if (!series) this.#send(cached.event);
  }

  #send(event: Recorded): void {
    const copy = { ...event };
    this.#options.sim.spawn(`${this.#name} event ${objectKey(copy)}`, async () => {
      const random = this.#options.sim.random(`${this.#name} events`);
      for (let tries = 1; (await this.#record(copy)) === 'retry' && tries < TRIES_MAX; tries++)
        await this.#options.sim.sleep(micros(RETRY_SPAN + random.below(RETRY_SPAN / 4)));
    });
  }

  get #name(): string {
    return this.#options.client.userAgent;
  }

  /** Creates an Event on the API server. If a repeated Event is already there, updates its count instead. */
  async #record(event: Recorded): Promise<'done' | 'retry'> {
    const { client } = this.#options;
    const path = `/apis/events.k8s.io/v1/namespaces/${event.metadata.namespace}/events`;
    if (event.series) {
      const patch = { series: event.series };
      const type = 'application/strategic-merge-patch+json';
      const code = await errorCodeOf(client.patch(`${path}/${event.metadata.name}`, type, patch));
      if (code !== 404) return 'done';
    }
    const code = await errorCodeOf(client.create(path, event));
    return code === 409 && event.series ? 'retry' : 'done';
  }

  /** Every six minutes, finds the Events that have stopped repeating, and sends their final counts. */
  #tick(): void {
    if (this.#ticking) return;
    this.#ticking = true;
    const { sim } = this.#options;
    sim.after(micros(FINISH_SPAN - (sim.now % FINISH_SPAN)), () => {
      sim.spawn(`${this.#name} event series`, async () => {
        const refreshing = sim.now % REFRESH_SPAN === 0;
        for (const [key, { event, at }] of this.#cache) {
          const over = at < sim.now - FINISH_SPAN;
          if (event.series && (over || refreshing)) await this.#record({ ...event });
          if (over) this.#cache.delete(key);
        }
        this.#ticking = false;
        if (this.#cache.size > 0) this.#tick();
      });
    });
  }
}
