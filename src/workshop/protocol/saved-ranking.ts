/**
 * Types for the contest's two saved rankings: the latest practice and the latest finale. The
 * instructor's browser runs the plugins, and the server stores their bills.
 */
import { type Bill, describeFines, sumOfBills, totalOf } from './bill.ts';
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
  /** Whether the plugin is a copy of one of the book's published solutions. */
  readonly isBooksSolution?: true | undefined;
  /**
   * Whether a rerun of day 1 gave a different result, so that the bills depend on chance or on earlier days.
   */
  readonly isUnrepeatable?: true | undefined;
  /**
   * The plugin's rank. It's only saved for a finale, whose ranks mustn't change when someone leaves the
   * class.
   */
  readonly place?: number | undefined;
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

/**
 * Returns a result's rank among all results. The lowest total is 1, and equal totals share a rank. A copy of
 * the book's solution has no rank, and doesn't lower anyone else's.
 */
export function placeOf(result: EntryResult, all: readonly EntryResult[]): number | undefined {
  const total = competingTotalOf(result);
  if (total === undefined) return undefined;
  return 1 + all.map(competingTotalOf).filter((other) => other !== undefined && other < total).length;
}

const competingTotalOf = ({ bills, isBooksSolution }: EntryResult): number | undefined =>
  bills && !isBooksSolution ? totalOf(sumOfBills(bills)) : undefined;

/** The verdict that's sent with a program whose run takes too long to wait for. */
export const PENDING_VERDICT = 'The program was still running when it was sent.';

/**
 * Returns the verdict to show for a plugin. If the plugin got no bills on its author's computer, describes
 * its result in the ranking instead.
 */
export function rankedVerdict(submitted: string, { bills, error }: EntryResult): string {
  const isPending = submitted === PENDING_VERDICT;
  if (!bills) return (isPending && error) || submitted;
  return isPending || /^Error:|no bill|hasn’t run/.test(submitted) ? describeFines(bills) : submitted;
}

/** Adds `place` to each finale result. Returns a practice ranking unchanged. */
export function withPlaces(ranking: SavedRanking): SavedRanking {
  if (!ranking.round?.isFinale) return ranking;
  const all = Object.values(ranking.results);
  const placed = Object.entries(ranking.results).map(([id, result]) => [
    id,
    { ...result, place: placeOf(result, all) },
  ]);
  return { ...ranking, results: Object.fromEntries(placed) };
}
