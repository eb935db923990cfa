/**
 * The fields that every trace event has. `data` is plain, frozen JSON. The objects in it are the same ones that the
 * component saw at that moment.
 */
import type { Step } from '../sim/step.ts';
import type { Micros } from '../sim/time.ts';

/** The component that did something, with the name it has on a real cluster, such as `kubelet/node-1`. */
export type Actor = string;

/**
 * Whether an event is backed by evidence. `recorded` means that a recording of the real Kubernetes 1.36.4
 * shows the same thing. `modelled` means that it's only plausible, like latencies, sizes and ids.
 */
export type Basis = 'recorded' | 'modelled';

/** The data of each kind of event. The components' own events are in cluster/trace-events.ts. */
export interface EventData {
  'controller.acted': { readonly controller: string; readonly action: string; readonly object: string };
  'program.noted': { readonly message: string };
  /** The program has called `cluster.endSetup`. The events before this one only prepared the cluster. */
  'setup.ended': Record<never, never>;
}

/** The kind of an event, such as `pod.bound`. */
export type EventKind = keyof EventData;

interface Envelope<K extends EventKind> {
  /** 1, 2, 3, … in the order in which things happened. */
  readonly id: number;
  readonly at: Micros;
  readonly actor: Actor;
  readonly kind: K;
  readonly step: Step;
  /** The id of the event that triggered this one. It's undefined for the actions of your own program. */
  readonly cause?: number;
  readonly data: Readonly<EventData[K]>;
  readonly basis: Basis;
  /**
   * The file under src that emitted the event. Empty if the engine runs from its source files instead
   * of a bundle.
   */
  readonly source: string;
  /**
   * The index of the `emit` call among the calls in `source` for this kind of event. Omitted for the first
   * one.
   */
  readonly call?: number;
}

/** Something that happened in the cluster. Its `kind` determines the type of `data`. */
export type TraceEvent<K extends EventKind = EventKind> = { [P in K]: Envelope<P> }[K];
