/**
 * Computes a participant's bills on the contest's three clusters. The card's run provides one bill, and the
 * other clusters run in the background.
 */
import { type Signal, signal } from '@preact/signals';
import type { Comparison } from '#engine';
import { RunService, type Ticket } from '../../browser/state/run/run-service.ts';
import { fileIn } from '../../runtime/card-text.ts';
import { SandboxError } from '../../runtime/failure.ts';
import { type Bill, computeMeanBill, describeFines } from '../protocol/bill.ts';
import {
  buildContestProgram,
  CONTEST_DAYS,
  clusterInView,
  contestCluster,
  contestClusters,
  PRACTICE_SEED,
  withClusterInView,
} from './contest.ts';
import { type EntryFailure, findFailure } from './run-entry.ts';

export interface PracticeBill {
  /** The card's text that produced this bill, normalized to read the first cluster. */
  readonly text: string;
  /** The plugin's bill, and the default scheduler's. */
  readonly result: { readonly bill: Bill; readonly standard: Bill } | EntryFailure;
}

export interface PracticeOptions {
  readonly original: string;
  /** The YAML of the contest's second and third clusters. */
  readonly otherClusters: readonly string[];
  run(text: string, stop: AbortSignal): Promise<Comparison | EntryFailure>;
}

export class Practice {
  /** The latest bill for each cluster. An outdated bill stays while its replacement is computed. */
  readonly bills: Signal<readonly (PracticeBill | undefined)[]> = signal([]);
  /** Whether the card's last run failed, so that the missing bills won't be computed. */
  readonly hasFailed: Signal<boolean> = signal(false);
  readonly #options: PracticeOptions;
  readonly #slot = new RunService().createSlot<void>('picture');

  constructor(options: PracticeOptions) {
    this.#options = options;
  }

  /**
   * Recomputes the bills for a card's text, and cancels any earlier update.
   * @param cardResult the result of the card's run of this text, if it has run
   */
  update(cardText: string, cardResult?: Comparison | EntryFailure): Promise<void> {
    const { original, otherClusters, run } = this.#options;
    const [text, viewed] = [withClusterInView(cardText, 0), clusterInView(cardText)];
    const clusters = [contestCluster(text, original), ...otherClusters];
    // Only reuse the card's result if it ran on the contest's cluster and seed. The reader can change both.
    const isContestCluster = fileIn(cardText, contestClusters[viewed]?.file) === clusters[viewed];
    if (cardResult && isContestCluster && ('error' in cardResult || cardResult.seed === PRACTICE_SEED))
      this.#set(viewed, text, cardResult);
    // After a failure, skip the other clusters. They'd probably fail too, and an endless loop takes seconds
    // on each.
    this.hasFailed.value = Boolean(cardResult && findFailure(cardResult));
    if (this.hasFailed.peek()) {
      this.bills.value = this.bills.peek().map((bill) => (bill?.text === text ? bill : undefined));
      this.#slot.clear();
      return Promise.resolve();
    }
    const runOthers = async ({ signal: stop }: Ticket): Promise<void> => {
      for (const [index, cluster] of clusters.entries()) {
        if (stop.aborted || this.bills.peek()[index]?.text === text) continue;
        const result = await run(buildContestProgram(text, cluster), stop);
        if (stop.aborted) return;
        if ('error' in result && result.failure) throw new SandboxError(result.failure);
        this.#set(index, text, result);
      }
    };
    return this.#slot.request({ graceMs: 0, run: runOthers });
  }

  /** Whether a card's text has a bill on every cluster, as a plugin needs for a place in the ranking. */
  hasAllBills(cardText: string): boolean {
    const [text, bills] = [withClusterInView(cardText, 0), this.bills.peek()];
    return contestClusters.every((_, index) => bills[index]?.text === text && 'bill' in bills[index].result);
  }

  /**
   * Describes the plugin's main weakness, in a sentence by which the instructor's page can group plugins.
   * Resolves to undefined if a cluster has no result for this text.
   */
  async describeVerdict(cardText: string): Promise<string | undefined> {
    this.#slot.retry();
    await this.#slot.settled();
    const text = withClusterInView(cardText, 0);
    const bills: Bill[] = [];
    for (const [index, { file }] of contestClusters.entries()) {
      const latest = this.bills.peek()[index];
      if (latest?.text !== text) return undefined;
      if ('error' in latest.result) return `It gets no bill on ${file}.`;
      bills.push(latest.result.bill);
    }
    return describeFines(bills);
  }

  #set(index: number, text: string, outcome: Comparison | EntryFailure): void {
    const bills = [...this.bills.peek()];
    bills[index] = { text, result: computeBills(outcome) };
    this.bills.value = bills;
  }
}

function computeBills(outcome: Comparison | EntryFailure): PracticeBill['result'] {
  const failure = findFailure(outcome);
  if (failure) return failure;
  const comparison = outcome as Comparison;
  if (comparison.seed !== PRACTICE_SEED || comparison.days.length !== CONTEST_DAYS)
    return { error: 'It changes the days, so it can’t be ranked.' };
  return { bill: computeMeanBill(comparison, 'with'), standard: computeMeanBill(comparison, 'without') };
}
