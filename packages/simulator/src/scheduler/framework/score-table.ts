import { compactNumbers, numberList, rangeOf } from '../fast-path/compact-lists.ts';
import type { ScoreColumn } from '../trace-events.ts';

/** The scores from one attempt to place a Pod. Each plugin's scores are in the same order as `nodes`. */
export interface ScoreTable {
  readonly nodes: readonly string[];
  readonly plugins: readonly ScoreColumn[];
  readonly totals: Iterable<number> & ArrayLike<number>;
  /** A random tie-breaker per node. Only set if the scheduler uses an extender (a scheduling webhook). */
  readonly lots?: readonly number[];
}

/** One plugin's scores, in arrays that the next cycle reuses. */
export interface PluginScores extends Pick<ScoreColumn, 'plugin' | 'weight'> {
  readonly raw: Float64Array;
  readonly normalized: Float64Array;
}

/** Copies a plugin's scores, so that the trace can keep them. */
export function scoreColumn({ plugin, weight, raw, normalized }: PluginScores): ScoreColumn {
  const rawList = numberList(raw, rangeOf(raw));
  const normalizedList = normalized === raw ? rawList : numberList(normalized, rangeOf(normalized));
  return {
    plugin,
    weight,
    get raw() {
      return rawList();
    },
    get normalized() {
      return normalizedList();
    },
  };
}

/** Creates the table. Its lists are built when they're first read. */
export function scoreTable(
  names: () => readonly string[],
  plugins: readonly ScoreColumn[],
  totals: Float64Array,
): ScoreTable {
  return {
    get nodes() {
      return names();
    },
    plugins,
    totals: compactNumbers(totals, rangeOf(totals)),
  };
}

/** Returns a comparison that says whether the node at index `a` beats the node at index `b`. */
export const isBetter =
  (totals: ArrayLike<number>, lots?: readonly number[]) =>
  (a: number, b: number): boolean => {
    const difference = (totals[a] ?? 0) - (totals[b] ?? 0);
    return difference > 0 || (difference === 0 && lots !== undefined && (lots[a] ?? 0) > (lots[b] ?? 0));
  };
