/** What readers have typed at the prompt of a run, and where they went back to type. */
import type { Micros } from '#engine';

/** One command of a prompt, with what makes it the same when it is run again. Times are the cluster's. */
export interface TypedCommand {
  /** Behind the word `kubectl`, or the span of a `sleep`. */
  readonly line: string;
  readonly kind: 'kubectl' | 'sleep';
  readonly startedAt: Micros;
  readonly endedAt: Micros;
  readonly interruptedAfter?: Micros;
  readonly stdin?: string;
  /** Those that the command names. */
  readonly files?: Readonly<Record<string, string>>;
  /** Environment variables, such as the `KUBE_EDITOR` that saves again what was saved. */
  readonly env?: Readonly<Record<string, string>>;
  readonly exitCode: number;
}

/** A part of a run that ends at an event: the program or the stretch before, and what was typed after it. */
export interface Stretch {
  readonly commands: readonly TypedCommand[];
  /** The last event that counts. */
  readonly position: number;
}

export interface Rewound {
  /** Which Cluster of the program the events are of; the first is 1. */
  readonly cluster: number;
  /** Each fork is one of the run before. */
  readonly stretches: readonly Stretch[];
}
