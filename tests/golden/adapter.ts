/**
 * What a set of recordings needs so that the one runner can take any folder of its form: an adapter that knows the
 * files by their shape (never by their names) and turns each recording into comparisons with the engine.
 */
import type { EventKind } from '../../src/engine/trace/events.ts';

export interface GoldenCase {
  readonly topic: string;
  readonly name: string;
  /** Cases whose answer depends on what the real server remembers are counted apart. */
  readonly history?: string;
  /** Runs the engine. What the two sides differ in at random must be taken out of both by the adapter. */
  compare(): Promise<Comparison> | Comparison;
}

export interface Comparison {
  readonly expected: unknown;
  readonly actual: unknown;
  /** The kinds of trace events that this case confirms; written into the stamp when the case is equal. */
  readonly confirms?: readonly EventKind[];
  /** For a recording that's one of many possible runs: how many seeds were tried, and whether the last one matched. */
  readonly seeds?: { readonly tried: number; readonly matched: boolean };
}

export interface Adapter {
  /** The set's name: `scheduler`, `api`, `story` … */
  readonly set: string;
  /** Whether a file holds recordings of this set, judged by its parsed content. */
  reads(content: unknown): boolean;
  cases(content: unknown, file: string): Iterable<GoldenCase>;
}

/** An adapter throws this for a case that only has its input. */
export class NotRecorded extends Error {}
