/** A participant's bills on the contest's three clusters. The card's own run gives one, and the others run out of view. */
import { type Signal, signal } from '@preact/signals';
import type { Comparison } from '#engine';
import { fileIn } from '../../runtime/card-text.ts';
import { type Bill, meanBillOf, verdictOnBills } from '../protocol/bill.ts';
import {
  clusterInView,
  contestCluster,
  contestClusters,
  contestEntry,
  DAYS,
  PRACTICE_SEED,
  withClusterInView,
} from './contest.ts';
import { type Failure, failureIn } from './run-entry.ts';

export interface PracticeBill {
  /** The card's text that it's for, with the first cluster in view. */
  readonly text: string;
  /** The plugin's bill, and the default scheduler's. */
  readonly result: { readonly bill: Bill; readonly standard: Bill } | Failure;
}

export interface PracticeOptions {
  readonly original: string;
  /** The second and the third cluster. */
  readonly others: readonly string[];
  run(text: string, stop: AbortSignal): Promise<Comparison | Failure>;
}

export class Practice {
  /** By cluster. A bill stays until the one for a newer text is ready. */
  readonly bills: Signal<readonly (PracticeBill | undefined)[]> = signal([]);
  readonly #options: PracticeOptions;
  #stop = new AbortController();
  #updating = Promise.resolve();

  constructor(options: PracticeOptions) {
    this.#options = options;
  }

  /** @param own what the card's run of this text gave, if it has run */
  update(whole: string, own?: Comparison | Failure): Promise<void> {
    const { original, others, run } = this.#options;
    const [text, viewed] = [withClusterInView(whole, 0), clusterInView(whole)];
    const clusters = [contestCluster(text, original), ...others];
    this.#stop.abort();
    const { signal: stop } = (this.#stop = new AbortController());
    // The reader may have edited the cluster in view, or picked another seed.
    const isContests = fileIn(whole, contestClusters[viewed]?.file) === clusters[viewed];
    if (own && isContests && ('error' in own || own.seed === PRACTICE_SEED)) this.#set(viewed, text, own);
    // The others would most likely fail too, and an endless loop would take seconds for each.
    if (own && failureIn(own)) return this.#updating;
    const runOthers = async (): Promise<void> => {
      for (const [index, cluster] of clusters.entries()) {
        if (stop.aborted || this.bills.peek()[index]?.text === text) continue;
        const result = await run(contestEntry(text, cluster), stop);
        if (stop.aborted) return;
        this.#set(index, text, result);
      }
    };
    // A run that's being stopped can take its sandbox down, and the next run with it.
    return (this.#updating = this.#updating.then(runOthers));
  }

  /** A sentence that's the same for plugins with the same weakness. Undefined if this text has no three results. */
  async verdictOn(whole: string): Promise<string | undefined> {
    for (let seen: unknown; seen !== this.#updating; ) await (seen = this.#updating);
    const text = withClusterInView(whole, 0);
    const bills: Bill[] = [];
    for (const [index, { file }] of contestClusters.entries()) {
      const known = this.bills.peek()[index];
      if (known?.text !== text) return undefined;
      if ('error' in known.result) return `It gets no bill on ${file}.`;
      bills.push(known.result.bill);
    }
    return verdictOnBills(bills);
  }

  #set(index: number, text: string, outcome: Comparison | Failure): void {
    const bills = [...this.bills.peek()];
    bills[index] = { text, result: resultOf(outcome) };
    this.bills.value = bills;
  }
}

function resultOf(outcome: Comparison | Failure): PracticeBill['result'] {
  const failure = failureIn(outcome);
  if (failure) return failure;
  const comparison = outcome as Comparison;
  if (comparison.seed !== PRACTICE_SEED || comparison.days.length !== DAYS)
    return { error: 'It changes the days, so it can’t be ranked.' };
  return { bill: meanBillOf(comparison, 'with'), standard: meanBillOf(comparison, 'without') };
}
