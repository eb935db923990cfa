/** The contest's last practice, and its last finale. The instructor's browser runs the plugins, and the server keeps their bills. */
import { type Bill, sumOfBills, totalOf } from './bill.ts';
import type { Submission } from './shared-code.ts';

/** What all plugins of a ranking were run on. */
export interface Round {
  readonly isFinale: boolean;
  /** The first cluster is the book's, and not the instructor's own. */
  readonly isBooksCluster: boolean;
  /** Results only count together if their clusters and days had these digests. */
  readonly digests: string;
  /** The default scheduler's bill on each cluster. */
  readonly bills: readonly Bill[];
}

/** A plugin has a bill for each cluster, or an error. */
export interface EntryResult {
  readonly bills?: readonly Bill[];
  readonly error?: string;
  /** Most of its code is on the page of solutions. */
  readonly isBooksSolution?: true;
  /** Day 1 ended differently when it ran again, so its bills depend on chance or on earlier days. */
  readonly isUnrepeatable?: true;
  /** Only a finale saves its places, so that they stay when someone leaves the class. */
  readonly place?: number;
}

export interface SavedRanking {
  /** Undefined if nothing has been ranked. */
  readonly round?: Round | undefined;
  /** By the submission's ID. */
  readonly results: Readonly<Record<number, EntryResult>>;
  /** A finale's plugins, as they were when it started. Practice ranks everyone's newest. */
  readonly entries?: readonly Submission[];
}

export type SavedRankings = Readonly<Record<'practice' | 'finale', SavedRanking>>;

export const NO_RANKINGS: SavedRankings = { practice: { results: {} }, finale: { results: {} } };

export const CLUSTER_COUNT = 3;
export const ERROR_CHARS_MAX = 200;

/** The lowest sum gets place 1, and equal sums share a place. */
export function placeOf(bills: readonly Bill[], all: readonly EntryResult[]): number {
  const total = totalOf(sumOfBills(bills));
  return 1 + all.filter((other) => other.bills && totalOf(sumOfBills(other.bills)) < total).length;
}

/** Gives a finale's bills their places. */
export function withPlaces(ranking: SavedRanking): SavedRanking {
  if (!ranking.round?.isFinale) return ranking;
  const all = Object.values(ranking.results);
  const placed = Object.entries(ranking.results).map(([id, result]) => [
    id,
    result.bills ? { ...result, place: placeOf(result.bills, all) } : result,
  ]);
  return { ...ranking, results: Object.fromEntries(placed) };
}

/** Undefined if what was sent isn't a ranking. */
export function rankingIn({ round, results }: Readonly<Record<string, unknown>>): SavedRanking | undefined {
  const { isFinale, isBooksCluster, digests, bills: standard } = Object(round);
  const bills = billsIn(standard);
  if (!bills || typeof digests !== 'string' || typeof results !== 'object' || !results) return undefined;
  const entries = Object.entries(results).map(([id, result]) => [id, resultIn(Object(result))] as const);
  if (entries.some(([id, result]) => !result || !/^\d{1,15}$/.test(id))) return undefined;
  return {
    round: { isFinale: isFinale === true, isBooksCluster: isBooksCluster === true, digests, bills },
    results: Object.fromEntries(entries) as SavedRanking['results'],
  };
}

function resultIn({
  bills: sent,
  error,
  isBooksSolution,
  isUnrepeatable,
}: Readonly<Record<string, unknown>>): EntryResult | undefined {
  const bills = billsIn(sent);
  if (bills)
    return {
      bills,
      ...(isBooksSolution === true && { isBooksSolution }),
      ...(isUnrepeatable === true && { isUnrepeatable }),
    };
  return typeof error === 'string' ? { error: error.slice(0, ERROR_CHARS_MAX) } : undefined;
}

function billsIn(sent: unknown): Bill[] | undefined {
  if (!Array.isArray(sent) || sent.length !== CLUSTER_COUNT) return undefined;
  const bills = sent.map(Object).map(({ nodes, pods, zones }): Bill => ({ nodes, pods, zones }));
  return bills.flatMap(Object.values).every((amount) => Number.isFinite(amount) && amount >= 0)
    ? bills
    : undefined;
}
