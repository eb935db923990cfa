/** The commands that a reader has typed in the terminal, and the moments that they went back to. */
import type { Micros } from '#engine';

/** A terminal command, with everything that's needed to repeat it. Times are on the cluster's clock. */
export interface TypedCommand {
  /** The text after `kubectl`, or the duration of a `sleep`. */
  readonly line: string;
  readonly kind: 'kubectl' | 'sleep';
  readonly startedAt: Micros;
  readonly endedAt: Micros;
  readonly interruptedAfter?: Micros;
  readonly stdin?: string;
  /** The files that the command names. */
  readonly files?: Readonly<Record<string, string>>;
  /** Environment variables, such as a `KUBE_EDITOR` that repeats the reader's edit. */
  readonly env?: Readonly<Record<string, string>>;
  readonly exitCode: number;
}

/** The commands between two forks. A fork rewinds the run to an earlier event, and continues from there. */
export interface CommandSegment {
  readonly commands: readonly TypedCommand[];
  /** The event at which the segment ends. Anything later is discarded. */
  readonly position: number;
}

export interface RewindRequest {
  /** Which of the program's Clusters the events belong to, counted from 1. */
  readonly cluster: number;
  /** The segments to replay. Each continues from the end of the previous one. */
  readonly stretches: readonly CommandSegment[];
}
