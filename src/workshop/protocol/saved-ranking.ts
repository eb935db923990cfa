/**
 * Types for the contest's two saved rankings: the latest practice and the latest finale. The
 * instructor's browser runs the plugins, and the server stores their bills.
 */
import { type Bill, sumOfBills, totalOf } from './bill.ts';
import type { Submission } from './shared-code.ts';

/** The conditions under which all plugins in a ranking ran. */
export interface ContestRound {
  readonly isFinale: boolean;
  /** Whether the first cluster is the book's, rather than one that the instructor has edited. */
  readonly isBooksCluster: boolean;
  /** The hashes of the clusters and their days. Results are only comparable if these match. */
  readonly digests: string;
  /** The default scheduler's bill on each cluster. */
  readonly bills: readonly Bill[];
}

/** One plugin's result: a bill for each cluster, or an error. */
export interface EntryResult {
  readonly bills?: readonly Bill[];
  readonly error?: string;
  /** Whether the plugin contains most of one of the book's published solutions. */
  readonly isBooksSolution?: true | undefined;
  /**
   * Whether a rerun of day 1 gave a different result, so that the bills depend on chance or on earlier days.
   */
  readonly isUnrepeatable?: true | undefined;
  /**
   * The plugin's rank. It's only saved for a finale, whose ranks mustn't change when someone leaves the
   * class.
   */
  readonly place?: number;
}

export interface SavedRanking {
  /** The conditions of the ranking. Undefined if nothing has been ranked yet. */
  readonly round?: ContestRound | undefined;
  /** Each plugin's result, by submission ID. */
  readonly results: Readonly<Record<number, EntryResult>>;
  /**
   * A snapshot of the submissions at the start of a finale. Undefined for practice, which uses the newest
   * ones.
   */
  readonly entries?: readonly Submission[];
}

export type SavedRankings = Readonly<Record<'practice' | 'finale', SavedRanking>>;

export const NO_RANKINGS: SavedRankings = { practice: { results: {} }, finale: { results: {} } };

export const CLUSTER_COUNT = 3;
export const ERROR_CHARS_MAX = 200;

/** Returns the rank of `bills` among all results. The lowest total is 1, and equal totals share a rank. */
export function placeOf(bills: readonly Bill[], all: readonly EntryResult[]): number {
  const total = totalOf(sumOfBills(bills));
  return 1 + all.filter((other) => other.bills && totalOf(sumOfBills(other.bills)) < total).length;
}

/** Adds `place` to each finale result that has bills. Returns a practice ranking unchanged. */
export function withPlaces(ranking: SavedRanking): SavedRanking {
  if (!ranking.round?.isFinale) return ranking;
  const all = Object.values(ranking.results);
  const placed = Object.entries(ranking.results).map(([id, result]) => [
    id,
    result.bills ? { ...result, place: placeOf(result.bills, all) } : result,
  ]);
  return { ...ranking, results: Object.fromEntries(placed) };
}
