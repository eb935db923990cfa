/** A benchmark is a file tests/bench/NAME.bench.ts that exports `bench`. */
import type { Browser } from '@playwright/test';
import type { RunningServer } from '../../src/cli/site/site-server.ts';

export type Measures = Record<string, number | string>;

export interface Bench {
  name: string;
  run(environment: BenchEnvironment): Promise<Measures>;
}

/** A build of the book, served over HTTP. */
export interface Book {
  /** `this` is the checkout's own build, and `other` is the folder after `--against`. */
  readonly name: 'this' | 'other';
  readonly url: string;
}

/** What the runner provides to a benchmark. Servers and the browser start on first use. */
export interface BenchEnvironment {
  /** Returns the folder with this checkout's build of the book. */
  folder(): string;
  /** Returns the server for this checkout's build of the book. */
  site(): Promise<RunningServer>;
  /** Returns the builds to compare. Alternate between them, because a machine's speed drifts. */
  books(): Promise<readonly Book[]>;
  /** The step numbers passed with `--steps`, such as 14 and 27. */
  readonly steps: readonly number[] | undefined;
  browser(): Promise<Browser>;
}

/** Returns the median, rounded to two decimal places. */
export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  return Math.round((sorted[Math.floor(sorted.length / 2)] ?? Number.NaN) * 100) / 100;
}

/** Compares this build's time with the other build's. For example, `110% of the time` is a tenth slower. */
export const formatRatio = (ms: number, otherMs: number): string =>
  `${Math.round((100 * ms) / otherMs)}% of the time`;
