import type { KeyValue } from '../api/types/key-value.ts';
import type { Simulation } from '../sim/simulation.ts';
import type { Step } from '../sim/step.ts';
import { emitSource } from './emit-calls.ts';
import type { Actor, EventData, EventKind, TraceEvent } from './events.ts';
import { isRecorded } from './recorded.ts';
import { stepOfKind } from './step-of-kind.ts';
import { formatEvent } from './text.ts';

/**
 * Records an event and returns its id. The event becomes the cause of the running process's next event.
 *
 * The event's textbook step (1 to 23) comes from the running process. If the process has no step, the `step`
 * argument is used. Without that argument, the event gets the default step for its kind.
 */
export type Emit = <K extends EventKind>(
  kind: K,
  ...args:
    | [data: EventData[K], options?: EmitOptions]
    | [step: Step, data: EventData[K], options?: EmitOptions]
) => number;

export interface EmitOptions {
  readonly cause?: number | undefined;
  /** If true, this event is a side note: it isn't recorded as the cause of the event that follows. */
  readonly aside?: boolean;
}

/**
 * A write to etcd that has no trace event, such as the creation of an object that the cluster starts with.
 * `after` is the id of the last event before the write.
 */
export interface UntracedWrite {
  readonly after: number;
  readonly kv: KeyValue;
}

/** Set `sim.cause = UNTRACED` to keep the running process's events out of the trace. */
export const UNTRACED = -1;

/** A searchable log of what happened in a cluster. Its entries are trace events, not Kubernetes Events. */
export class Trace implements Iterable<TraceEvent> {
  /** The etcd writes that have no trace event, oldest first. Example: creating the initial objects. */
  readonly untraced: UntracedWrite[] = [];
  /** A filter for noise, such as kubelet heartbeats. Return true to leave an event out of the trace. */
  omits: ((actor: Actor, kind: EventKind, data: object) => boolean) | undefined;
  readonly #sim: Simulation;
  readonly #events: TraceEvent[] = [];
  readonly #listeners = new Set<(event: TraceEvent) => void>();

  constructor(sim: Simulation) {
    this.#sim = sim;
  }

  /** While this is true, no events are recorded. The trace is paused while the cluster starts. */
  paused = false;

  /**
   * Creates the `emit` function with which one component records its events.
   * @param actor the component's name, as on a real cluster
   * @param source the file that emits the events, if it isn't part of the engine
   */
  emitter(actor: Actor, source?: string): Emit {
    return (kind, first: unknown, second?: unknown, third?: unknown) => {
      if (this.paused || this.#sim.cause === UNTRACED) return 0;
      const hasStep = typeof first === 'number';
      const data = (hasStep ? second : first) as EventData[typeof kind];
      const options = (hasStep ? third : second) as EmitOptions | undefined;
      if (this.omits?.(actor, kind, data)) return 0;
      const id = this.#events.length + 1;
      const cause = options?.cause ?? this.#sim.cause;
      const at = this.#sim.now;
      const step = this.#sim.step ?? (hasStep ? first : stepOfKind.get(kind));
      const basis = source === undefined && isRecorded(kind) ? 'recorded' : 'modelled';
      const { source: file, call } = source === undefined ? emitSource() : { source };
      Object.freeze(data);
      // Use complete object literals here, because spreading or adding fields is slow.
      const fields: Record<string, unknown> =
        cause === undefined
          ? { id, at, actor, kind, step, data, basis, source: file }
          : { id, at, actor, kind, step, cause, data, basis, source: file };
      if (call) fields.call = call;
      const event = Object.freeze(fields) as unknown as TraceEvent;
      this.#events.push(event);
      if (!options?.aside) this.#sim.cause = id;
      for (const listener of this.#listeners) listener(event);
      return id;
    };
  }

  /** All events so far. */
  get events(): readonly TraceEvent[] {
    return this.#events;
  }

  get length(): number {
    return this.#events.length;
  }

  [Symbol.iterator](): Iterator<TraceEvent> {
    return this.#events[Symbol.iterator]();
  }

  /** Calls the listener with each new event. Returns a function that unsubscribes it. */
  subscribe(listener: (event: TraceEvent) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** The event with this id. */
  event(id: number): TraceEvent | undefined {
    return this.#events[id - 1];
  }

  /** The events that have one of these kinds. */
  ofKind<K extends EventKind>(...kinds: K[]): TraceEvent<K>[] {
    const wanted: readonly EventKind[] = kinds;
    return this.#events.filter((event) => wanted.includes(event.kind)) as unknown as TraceEvent<K>[];
  }

  /** The events of one textbook step (1 to 23). */
  ofStep(step: Step): TraceEvent[] {
    return this.#events.filter((event) => event.step === step);
  }

  /** The events of one component, such as `kubelet/node-1`. Use `kubelet` for the kubelets of all nodes. */
  ofActor(actor: Actor): TraceEvent[] {
    return this.#events.filter((event) => event.actor === actor || event.actor.startsWith(`${actor}/`));
  }

  /** Events about an object, such as `nginx` or `default/nginx`. */
  ofObject(name: string): TraceEvent[] {
    return this.#events.filter((event) => mentions(event.data, name));
  }

  /** The chain of events that led to an event, from the first cause to the event itself. */
  causes(id: number): TraceEvent[] {
    const chain: TraceEvent[] = [];
    // If an event has no cause, we look up id 0. No event has that id, so the loop ends.
    for (let event = this.event(id); event; event = this.event(event.cause ?? 0)) chain.push(event);
    return chain.reverse();
  }

  /** The events that were directly caused by an event. */
  effects(id: number): TraceEvent[] {
    return this.#events.filter((event) => event.cause === id);
  }

  view(): { readonly kind: 'trace'; readonly events: readonly TraceEvent[] } {
    return { kind: 'trace', events: [...this.#events] };
  }

  /** The trace as text, with one line for each event. */
  toString(): string {
    return this.#events.map(formatEvent).join('\n');
  }
}

function mentions(data: unknown, name: string): boolean {
  const { object, value, pod } = data as { object?: unknown; value?: unknown; pod?: unknown };
  if (pod === name || (typeof pod === 'string' && pod.endsWith(`/${name}`))) return true;
  if ('name' in (data as object) && (data as { name?: unknown }).name === name) return true;
  const metadata = ((object ?? value) as { metadata?: { name?: string; namespace?: string } } | undefined)
    ?.metadata;
  return (
    metadata !== undefined && (metadata.name === name || `${metadata.namespace}/${metadata.name}` === name)
  );
}
