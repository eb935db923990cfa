/** A benchmark is a file tests/bench/NAME.bench.ts that exports `bench`. */
import type { Browser } from '@playwright/test';
import type { RunningServer } from '../../src/cli/site/site-server.ts';

export type Measures = Record<string, number | string>;

export interface Bench {
  name: string;
  run(surroundings: Surroundings): Promise<Measures>;
}

export interface Book {
  /** `this` is the checkout's own build, and `other` is the folder after `--against`. */
  readonly name: 'this' | 'other';
  readonly url: string;
}

/** Servers and the browser start when a benchmark first asks for them. */
export interface Surroundings {
  /** The built book, served. */
  site(): Promise<RunningServer>;
  /** The books to compare. Take turns between them, because a machine's speed drifts. */
  books(): Promise<readonly Book[]>;
  /** The numbers after `--steps`, such as 14 and 27. */
  readonly steps: readonly number[] | undefined;
  browser(): Promise<Browser>;
}

/** The middle one of the measured values, rounded to two digits after the point. */
export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  return Math.round((sorted[Math.floor(sorted.length / 2)] ?? Number.NaN) * 100) / 100;
}
