/** The contest's last ranking. The instructor's browser runs the plugins, and the server keeps their bills. */
import { type Bill, sumOfBills, totalOf } from '../../../explain/questions/bill.ts';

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
}

export interface SavedRanking {
  /** Undefined if nothing has been ranked. */
  readonly round?: Round | undefined;
  /** By the submission's ID. */
  readonly results: Readonly<Record<number, EntryResult>>;
}

export const CLUSTER_COUNT = 3;
export const ERROR_CHARS_MAX = 200;

/** The lowest sum gets place 1, and equal sums share a place. */
export function placeOf(bills: readonly Bill[], all: readonly EntryResult[]): number {
  const total = totalOf(sumOfBills(bills));
  return 1 + all.filter((other) => other.bills && totalOf(sumOfBills(other.bills)) < total).length;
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

function resultIn({ bills: sent, error }: Readonly<Record<string, unknown>>): EntryResult | undefined {
  const bills = billsIn(sent);
  if (bills) return { bills };
  return typeof error === 'string' ? { error: error.slice(0, ERROR_CHARS_MAX) } : undefined;
}

function billsIn(sent: unknown): Bill[] | undefined {
  if (!Array.isArray(sent) || sent.length !== CLUSTER_COUNT) return undefined;
  const bills = sent.map(Object).map(({ nodes, pods, zones }): Bill => ({ nodes, pods, zones }));
  return bills.flatMap(Object.values).every((amount) => Number.isFinite(amount) && amount >= 0)
    ? bills
    : undefined;
}
