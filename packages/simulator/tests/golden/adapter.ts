/**
 * The interface between the golden test runner and each set of recordings of a real Kubernetes. An adapter
 * recognizes its files by content (never by name), and turns each into comparisons with the engine.
 */
import type { EventKind } from '../../src/trace/events.ts';

export interface GoldenCase {
  readonly topic: string;
  readonly name: string;
  /**
   * Marks a case whose answer depends on the real server's earlier requests. These are counted separately.
   */
  readonly history?: string;
  /** Runs the engine. The adapter must remove random values, such as UIDs, from both results. */
  compare(): Promise<Comparison> | Comparison;
}

export interface Comparison {
  readonly expected: unknown;
  readonly actual: unknown;
  /** The kinds of trace events that count as verified against Kubernetes if this case matches. */
  readonly confirms?: readonly EventKind[];
  /** How many seeds were tried, and whether the last one matched. Only set if the outcome is random. */
  readonly seeds?: { readonly tried: number; readonly matched: boolean };
}

export interface Adapter {
  /** The set's name: `scheduler`, `api`, `story` … */
  readonly set: string;
  /** Whether a file holds recordings of this set, judged by its parsed content. */
  reads(content: unknown): boolean;
  cases(content: unknown, file: string): Iterable<GoldenCase>;
}

/** Thrown by an adapter for a case that has an input but no recorded result. */
export class NotRecorded extends Error {}
