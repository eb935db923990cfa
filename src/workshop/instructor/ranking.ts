/**
 * Runs the participants' Score plugins in the instructor's browser, and ranks them by their bills (the cost
 * of their placements). Nothing runs until the instructor asks, and each result appears when it's ready.
 */

import { type Signal, signal } from '@preact/signals';
import type { Comparison } from '#engine';
import { runLimitMs } from '../../browser/state/run/purposes.ts';
import { formatCount } from '../../explain/wording/format-count.ts';
import { codeIn } from '../../runtime/card-text.ts';
import { BOOK_RUN_TIMEOUT_MS } from '../../runtime/protocol.ts';
import {
  buildContestProgram,
  contestCluster,
  contestClusters,
  FINALE_SEED,
  PRACTICE_SEED,
} from '../participant/contest.ts';
import { type EntryFailure, type EntryOptions, findFailure } from '../participant/run-entry.ts';
import { type Bill, computeMeanBill, sumOfBills, totalOf } from '../protocol/bill.ts';
import {
  type ContestRound,
  type EntryResult,
  ERROR_CHARS_MAX,
  NO_RANKINGS,
  placeOf,
  rankedVerdict,
  type SavedRanking,
  type SavedRankings,
  withPlaces,
} from '../protocol/saved-ranking.ts';
import type { Submission } from '../protocol/shared-code.ts';
import { hasBooksBills, isBooksSolution } from './books-solution.ts';
import { withRenamedNodes } from './renamed-nodes.ts';

const RETRY_MS = 1_000;

export interface RankingOptions {
  /** The book's text of the contest card. */
  readonly original: string;
  /** Loads the instructor's edited version of the contest card, if there is one. */
  loadEditedText(): Promise<string | undefined>;
  /** The YAML of the contest's second and third clusters. */
  readonly otherClusters: readonly string[];
  /** The book's published solutions, for detecting copies. */
  readonly solutions: readonly string[];
  /** Fetches a plugin's code. Resolves to undefined if the server doesn't respond. */
  fetchText(id: number): Promise<{ readonly text: string } | EntryFailure | undefined>;
  /** Runs one plugin's programs (one per cluster) in order, and stops after the first failure. */
  run(texts: readonly string[], options: EntryOptions): Promise<(Comparison | EntryFailure)[]>;
  /** Has the server put everyone's newest plugin into the finale. */
  startFinale(round: ContestRound): Promise<SavedRanking | EntryFailure>;
  /** Saves a ranking on the server. Resolves to an error message on failure. */
  save(ranking: SavedRanking): Promise<string | undefined>;
  /** How many plugins run at the same time. */
  readonly parallelism: number;
}

/** The reference runs that plugins are checked against: the book's unedited program on each cluster. */
interface Baseline {
  readonly clusters: readonly string[];
  readonly seed: number;
  readonly comparisons: readonly Comparison[];
  /** The mean run time per cluster. A plugin's timeout is at least this long. */
  readonly tookMs: number;
}

/** Sets up a round and resolves to its baseline, or to undefined if the round can't begin. */
type BeginRound = (stop: AbortSignal) => Promise<Baseline | undefined>;

/** A row of the ranking table. The default scheduler, copies and plugins without a bill have no `place`. */
export interface RankingRow extends EntryResult {
  /** The submitted plugin. Undefined in the default scheduler's row. */
  readonly submission?: Submission;
  /** The total bill for all clusters. */
  readonly bill?: Bill;
  readonly isRunning?: boolean;
}

export class Ranking {
  /** The controller of the ranking in progress, if any. Aborting it keeps the results so far. */
  readonly running: Signal<AbortController | undefined> = signal(undefined);
  /** Why nothing could be ranked or saved, or `''`. */
  readonly error: Signal<string> = signal('');
  /** Which ranking is on the screen. New results are also added to this one. */
  readonly shown: Signal<keyof SavedRankings> = signal('practice');
  /** Which ranking was started last. Unlike `shown`, it's set before the default scheduler has run. */
  lastStarted: keyof SavedRankings = 'practice';
  readonly #saved = signal(NO_RANKINGS);
  /** The IDs of the submissions that are running. */
  readonly #runningIds = signal<readonly number[]>([]);
  readonly #options: RankingOptions;
  #baseline: Baseline | undefined;
  #saving = Promise.resolve();
  #work = Promise.resolve();

  constructor(options: RankingOptions) {
    this.#options = options;
  }

  get #shownRanking(): SavedRanking {
    return this.#saved.value[this.shown.value];
  }

  get round(): ContestRound | undefined {
    return this.#shownRanking.round;
  }

  /** The plugins in the finale. Undefined while the practice ranking is shown. */
  get entries(): readonly Submission[] | undefined {
    return this.#shownRanking.entries;
  }

  get hasFinale(): boolean {
    return this.#saved.value.finale.round !== undefined;
  }

  /** Replaces both rankings with the saved ones, and shows the finale if there is one. */
  restore(saved: SavedRankings): void {
    this.#saved.value = saved;
    this.shown.value = saved.finale.round ? 'finale' : 'practice';
  }

  /**
   * Applies rankings that another window may have saved. Only changes `shown` if the finale is new or was
   * deleted.
   */
  refresh(saved: SavedRankings): void {
    if (this.hasFinale === (saved.finale.round !== undefined)) this.#saved.value = saved;
    else this.restore(saved);
  }

  /** Stops the ranking in progress. Resolves when the results so far are saved. */
  async stop(): Promise<void> {
    this.running.peek()?.abort();
    await this.#work;
    await this.#saving;
  }

  /**
   * Loads the instructor's version of the first cluster. Resolves to undefined if they haven't changed it.
   */
  async loadEditedCluster(): Promise<string | undefined> {
    const { original, loadEditedText } = this.#options;
    const cluster = contestCluster(await loadEditedText(), original);
    return cluster === contestCluster(undefined, original) ? undefined : cluster;
  }

  /** Builds the table's rows, with the lowest bill first. Copies and rows without a bill come last. */
  buildRows(submissions: readonly Submission[]): RankingRow[] {
    const { round, results } = this.#shownRanking;
    const entries = submissions.map((submission): RankingRow => {
      const isRunning = this.#runningIds.value.includes(submission.id);
      if (isRunning) return { submission, isRunning };
      const result = results[submission.id] ?? {};
      return { ...result, submission: { ...submission, verdict: rankedVerdict(submission.verdict, result) } };
    });
    const all = [round ? { bills: round.bills } : {}, ...entries] as RankingRow[];
    const billed = all.flatMap(({ bills, ...row }) =>
      bills
        ? {
            ...row,
            bills,
            bill: sumOfBills(bills),
            ...(row.submission && { place: row.place ?? placeOf({ ...row, bills }, entries) }),
          }
        : [],
    );
    const isUnplaced = ({ submission, place }: RankingRow): boolean => submission !== undefined && !place;
    billed.sort((a, b) => Number(isUnplaced(a)) - Number(isUnplaced(b)) || totalOf(a.bill) - totalOf(b.bill));
    return [...billed, ...all.filter((row) => !row.bills)];
  }

  /** Runs the submissions that have no bill yet, or all of them if the clusters or the days have changed. */
  run(submissions: readonly Submission[], isFinale: boolean): Promise<void> {
    return this.#start(submissions, isFinale, (stop) => this.#startRound(submissions, isFinale, stop));
  }

  /** Runs the finale's plugins that have no result, as after a reload in the middle of it. */
  async finishFinale(): Promise<void> {
    const { entries = [], results, round } = this.#saved.peek().finale;
    this.shown.value = 'finale';
    if (entries.every(({ id }) => results[id])) return;
    await this.#start(entries, true, async (stop) => {
      const prepared = await this.#prepareRound(true, stop);
      if (!prepared || prepared.round.digests === round?.digests) return prepared?.baseline;
      this.error.value = 'Your cluster.yaml has changed since the finale began. Run the finale again.';
      return undefined;
    });
  }

  #start(submissions: readonly Submission[], isFinale: boolean, begin: BeginRound): Promise<void> {
    if (this.running.peek()) return Promise.resolve();
    this.lastStarted = isFinale ? 'finale' : 'practice';
    return (this.#work = this.#run(submissions, begin));
  }

  async #run(submissions: readonly Submission[], begin: BeginRound): Promise<void> {
    const { signal: stop } = (this.running.value = new AbortController());
    this.error.value = '';
    try {
      const baseline = await begin(stop);
      if (!baseline) return;
      const queue = (this.entries ?? submissions).filter(({ id }) => !this.#shownRanking.results[id]?.bills);
      const notRun = new Map<number, string>();
      const work = async (): Promise<void> => {
        for (let next = queue.shift(); next && !stop.aborted; next = queue.shift()) {
          const { id } = next;
          this.#runningIds.value = [...this.#runningIds.peek(), id];
          // A participant's program can send a malformed trace, so reading its result may throw.
          const result = await this.#runSubmission(id, baseline, stop).catch(() => ({
            error: 'Its result can’t be read.',
          }));
          const ranked = this.#shownRanking;
          if ('failure' in result) {
            // The sandbox failed, so don't save an error for the plugin. Queue the plugin for one more try.
            if (!notRun.has(id)) queue.push(next);
            notRun.set(id, result.error);
          } else if (!stop.aborted) {
            notRun.delete(id);
            this.#save({ ...ranked, results: { ...ranked.results, [id]: result } });
          }
          this.#runningIds.value = this.#runningIds.peek().filter((other) => other !== id);
        }
      };
      await Promise.all(Array.from({ length: this.#options.parallelism }, work));
      await this.#saving;
      const [reason] = notRun.values();
      if (reason && !stop.aborted)
        this.error.value ||= `Couldn’t run ${formatCount(notRun.size, 'plugin')}. ${reason}`;
    } finally {
      this.running.value = undefined;
    }
  }

  async #startRound(
    submissions: readonly Submission[],
    isFinale: boolean,
    stop: AbortSignal,
  ): Promise<Baseline | undefined> {
    const prepared = await this.#prepareRound(isFinale, stop);
    if (!prepared) return undefined;
    const { baseline, round } = prepared;
    if (isFinale) return (await this.#startFinale(round)) ? baseline : undefined;
    this.shown.value = 'practice';
    const stillValid = Object.entries(
      this.round?.digests === round.digests ? this.#shownRanking.results : {},
    ).filter(([id]) => submissions.some((each) => `${each.id}` === id));
    this.#save({ round, results: Object.fromEntries(stillValid) });
    return baseline;
  }

  /** Runs the default scheduler on the round's clusters. */
  async #prepareRound(
    isFinale: boolean,
    stop: AbortSignal,
  ): Promise<{ baseline: Baseline; round: ContestRound } | undefined> {
    const { original, otherClusters } = this.#options;
    const changed = await this.loadEditedCluster();
    const isBooksCluster = changed === undefined;
    const firstCluster = changed ?? contestCluster(undefined, original);
    const clusters = [firstCluster, ...otherClusters].map((text, at) =>
      isFinale && (at > 0 || isBooksCluster) ? withRenamedNodes(text) : text,
    );
    const baseline = await this.#runBaseline(clusters, isFinale ? FINALE_SEED : PRACTICE_SEED, stop);
    if (!baseline || stop.aborted) return undefined;
    const digests = baseline.comparisons.map(({ digest }) => digest).join();
    const bills = baseline.comparisons.map((comparison) => computeMeanBill(comparison, 'without'));
    return { baseline, round: { isFinale, isBooksCluster, digests, bills } };
  }

  async #startFinale(round: ContestRound): Promise<boolean> {
    const starting = this.#options.startFinale(round).then((finale) => {
      if ('error' in finale) this.error.value = `Couldn’t start the finale. ${finale.error}`;
      else this.restore({ ...this.#saved.peek(), finale });
    });
    await (this.#saving = starting);
    return this.error.peek() === '';
  }

  async #runBaseline(
    clusters: readonly string[],
    seed: number,
    stop: AbortSignal,
  ): Promise<Baseline | undefined> {
    const { original, run } = this.#options;
    const cached = this.#baseline;
    if (cached?.seed === seed && cached.clusters[0] === clusters[0]) return cached;
    const startedAt = performance.now();
    const texts = clusters.map((text) => buildContestProgram(original, text));
    const results = await run(texts, { seed, timeoutMs: BOOK_RUN_TIMEOUT_MS, stop });
    if (stop.aborted) return undefined;
    const failure = results.find((result) => 'error' in result);
    if (failure) {
      this.error.value = `Couldn’t run the default scheduler on your cluster. ${failure.error}`;
      return undefined;
    }
    const tookMs = (performance.now() - startedAt) / clusters.length;
    return (this.#baseline = { clusters, seed, comparisons: results as Comparison[], tookMs });
  }

  async #runSubmission(
    id: number,
    { clusters, seed, comparisons, tookMs }: Baseline,
    stop: AbortSignal,
  ): Promise<EntryResult | Required<EntryFailure>> {
    const submission = await this.#fetchWithRetries(id, stop);
    if ('error' in submission) return submission;
    const texts = clusters.map((text) => buildContestProgram(submission.text, text));
    const results = await this.#options.run(texts, {
      seed,
      timeoutMs: Math.max(runLimitMs(), tookMs),
      stop,
    });
    const bills: Bill[] = [];
    for (const [at, comparison] of comparisons.entries()) {
      const bill = computePluginBill(results[at] as Comparison | EntryFailure, comparison);
      if ('error' in bill) {
        if (bill.failure) return bill;
        const place = at > 0 ? `On ${contestClusters[at]?.file}: ` : '';
        return { error: (place + bill.error).slice(0, ERROR_CHARS_MAX) };
      }
      bills.push(bill);
    }
    const isBooks = hasBooksBills(bills) || isBooksSolution(codeIn(submission.text), this.#options.solutions);
    const isUnrepeatable = results.some((result) => 'days' in result && result.repeats === false);
    return { bills, ...(isBooks && { isBooksSolution: true }), ...(isUnrepeatable && { isUnrepeatable }) };
  }

  /** Retries until the server responds, because a reload or an outage mustn't count as the plugin's failure. */
  async #fetchWithRetries(id: number, stop: AbortSignal): Promise<{ readonly text: string } | EntryFailure> {
    while (!stop.aborted) {
      const submission = await this.#options.fetchText(id);
      if (submission) return submission;
      await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    }
    return { error: 'The ranking was stopped.' };
  }

  /** Saves the newest ranking on the class's server, one request at a time. */
  #save(ranking: SavedRanking): void {
    const ranked = withPlaces(ranking);
    this.#saved.value = { ...this.#saved.peek(), [this.shown.peek()]: ranked };
    this.#saving = this.#saving.then(async () => {
      if (!Object.values(this.#saved.peek()).includes(ranked)) return;
      const error = await this.#options.save({ round: ranked.round, results: ranked.results });
      this.error.value = error ? `The ranking wasn’t saved. ${error} Run it again when that’s fixed.` : '';
    });
  }
}

/**
 * Computes a plugin's bill on one cluster. Only the Pods' placements come from the plugin's run. The nodes
 * and prices come from the baseline, so that a plugin can't fake them.
 */
function computePluginBill(result: Comparison | EntryFailure, baseline: Comparison): Bill | EntryFailure {
  const failure = findFailure(result);
  if (failure) return failure;
  const { days, digest } = result as Comparison;
  if (digest !== baseline.digest || days.length !== baseline.days.length)
    return { error: 'It changes the cluster or the days, so it can’t be compared.' };
  return computeMeanBill({ ...baseline, days }, 'with');
}
