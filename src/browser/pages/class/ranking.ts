/** Ranks the room's plugins for step 14 by their bills. Nothing runs until the instructor asks, and each result appears when it's ready. */
import { type Signal, signal } from '@preact/signals';
import type { Comparison } from '#engine';
import type { Submission } from '../../../cli/workshop/class/shared-code.ts';
import { type Bill, meanBillOf, sumOfBills, totalOf } from '../../../explain/questions/bill.ts';
import { BOOK_RUN_TIMEOUT_MS, RUN_TIMEOUT_MS } from '../../../runtime/protocol.ts';
import { CONTEST_CLUSTER, contestCluster, contestEntry } from '../../widgets/class/contest.ts';
import type { Failure } from './run-entry.ts';

export interface ContestCluster {
  /** Such as `cluster.yaml`. */
  readonly file: string;
  readonly text: string;
}

export interface RankingOptions {
  /** The book's card for step 14, and the instructor's own version of it. */
  readonly original: string;
  ownText(): Promise<string | undefined>;
  /** The clusters that the finale adds. */
  readonly unseen: readonly ContestCluster[];
  fetchText(id: number): Promise<{ readonly text: string } | Failure>;
  /** Runs one plugin's texts in order, and stops after the first that fails. */
  run(texts: readonly string[], timeoutMs: number, stop: AbortSignal): Promise<(Comparison | Failure)[]>;
  /** How many plugins run at the same time. */
  readonly parallelism: number;
}

/** The book's own program on each of the ranking's clusters. The instructor's comes first. */
export interface Baseline {
  readonly clusters: readonly (ContestCluster & { readonly comparison: Comparison })[];
  readonly isBooksCluster: boolean;
  /** The mean time of a cluster. A plugin may take as long. */
  readonly tookMs: number;
}

interface EntryResult {
  /** One for each cluster. */
  readonly bills?: readonly Bill[];
  readonly error?: string;
  readonly isRunning?: boolean;
}

export interface Row extends EntryResult {
  /** Undefined for the default scheduler. */
  readonly submission?: Submission;
  /** The sum of its bills. */
  readonly bill?: Bill;
  /** Equal bills share a place. The default scheduler has none. */
  readonly place?: number;
}

const ERROR_CHARS_MAX = 200;

export class Ranking {
  readonly baseline: Signal<Baseline | undefined> = signal(undefined);
  /** Aborting it stops the ranking, and keeps the results so far. */
  readonly running: Signal<AbortController | undefined> = signal(undefined);
  /** Why nothing could be ranked, or `''`. */
  readonly trouble: Signal<string> = signal('');
  readonly unseen: readonly ContestCluster[];
  readonly #results = signal<Readonly<Record<number, EntryResult>>>({});
  readonly #options: RankingOptions;

  constructor(options: RankingOptions) {
    this.#options = options;
    this.unseen = options.unseen;
  }

  /** The lowest bill first, and then the rows without one. */
  rows(submissions: readonly Submission[]): Row[] {
    const bills = this.baseline.value?.clusters.map(({ comparison }) => meanBillOf(comparison, 'without'));
    const entries: Row[] = [
      bills ? { bills } : {},
      ...submissions.map((submission) => ({ submission, ...this.#results.value[submission.id] })),
    ];
    const billed = entries
      .flatMap((row) => (row.bills ? { ...row, bill: sumOfBills(row.bills) } : []))
      .sort((a, b) => totalOf(a.bill) - totalOf(b.bill));
    const totals = billed.filter(({ submission }) => submission).map(({ bill }) => totalOf(bill));
    return [
      ...billed.map((row) =>
        row.submission ? { ...row, place: 1 + totals.indexOf(totalOf(row.bill)) } : row,
      ),
      ...entries.filter((row) => !row.bills),
    ];
  }

  /** Runs the submissions that have no bill yet, or all of them if the clusters have changed. */
  async run(submissions: readonly Submission[], isFinale: boolean): Promise<void> {
    if (this.running.peek()) return;
    const { signal: stop } = (this.running.value = new AbortController());
    this.trouble.value = '';
    try {
      const baseline = await this.#currentBaseline(isFinale, stop);
      if (!baseline) return;
      const queue = submissions.filter(({ id }) => !this.#results.peek()[id]?.bills);
      const work = async (): Promise<void> => {
        for (let next = queue.shift(); next && !stop.aborted; next = queue.shift()) {
          this.#set(next.id, { isRunning: true });
          // A program can send anything as its trace.
          const result = await this.#resultOf(next, baseline, stop).catch(() => ({
            error: 'Its result can’t be read.',
          }));
          this.#set(next.id, stop.aborted ? {} : result);
        }
      };
      await Promise.all(Array.from({ length: this.#options.parallelism }, work));
    } finally {
      this.running.value = undefined;
    }
  }

  async #currentBaseline(isFinale: boolean, stop: AbortSignal): Promise<Baseline | undefined> {
    const { original, ownText, run } = this.#options;
    const own = contestCluster(await ownText(), original);
    const wanted = [{ file: CONTEST_CLUSTER, text: own }, ...(isFinale ? this.unseen : [])];
    const known = this.baseline.peek();
    if (known?.clusters.length === wanted.length && known.clusters[0]?.text === own) return known;
    this.baseline.value = undefined;
    this.#results.value = {};
    const startedAt = performance.now();
    const texts = wanted.map(({ text }) => contestEntry(original, text));
    const results = await run(texts, BOOK_RUN_TIMEOUT_MS, stop);
    if (stop.aborted) return undefined;
    const failure = results.find((result) => 'error' in result);
    if (failure) {
      this.trouble.value = `Couldn’t run the default scheduler on your cluster. ${failure.error}`;
      return undefined;
    }
    this.baseline.value = {
      clusters: wanted.map((cluster, at) => ({ ...cluster, comparison: results[at] as Comparison })),
      isBooksCluster: own === contestCluster(undefined, original),
      tookMs: (performance.now() - startedAt) / wanted.length,
    };
    return this.baseline.peek();
  }

  async #resultOf(
    { id }: Submission,
    { clusters, tookMs }: Baseline,
    stop: AbortSignal,
  ): Promise<EntryResult> {
    const sent = await this.#options.fetchText(id);
    if ('error' in sent) return sent;
    const texts = clusters.map(({ text }) => contestEntry(sent.text, text));
    const results = await this.#options.run(texts, Math.max(RUN_TIMEOUT_MS, tookMs), stop);
    const bills: Bill[] = [];
    for (const [at, { file, comparison }] of clusters.entries()) {
      const bill = billIn(results[at] as Comparison | Failure, comparison);
      if ('error' in bill)
        return { error: `${at > 0 ? `On ${file}: ` : ''}${bill.error}`.slice(0, ERROR_CHARS_MAX) };
      bills.push(bill);
    }
    return { bills };
  }

  #set(id: number, result: EntryResult): void {
    this.#results.value = { ...this.#results.peek(), [id]: result };
  }
}

/** The plugin's run only says where the Pods went. The nodes and their prices are the baseline's. */
function billIn(result: Comparison | Failure, baseline: Comparison): Bill | Failure {
  if ('error' in result) return result;
  const { days, digest } = result;
  const failure = days.at(-1)?.with.error;
  if (failure) return { error: `Day ${days.length}: ${failure}` };
  if (digest !== baseline.digest || days.length !== baseline.days.length)
    return { error: 'It changes the cluster or the days, so it can’t be compared.' };
  return meanBillOf({ ...baseline, days }, 'with');
}
