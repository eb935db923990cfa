/** Ranks the room's plugins by their bills. Nothing runs until the instructor asks, and each result appears when it's ready. */

import { type Signal, signal } from '@preact/signals';
import type { Comparison } from '#engine';
import { runLimitMs } from '../../browser/state/run/run-limit.ts';
import { codeIn } from '../../runtime/card-text.ts';
import { BOOK_RUN_TIMEOUT_MS } from '../../runtime/protocol.ts';
import {
  contestCluster,
  contestClusters,
  contestEntry,
  FINALE_SEED,
  PRACTICE_SEED,
} from '../participant/contest.ts';
import { type EntryOptions, type Failure, failureIn } from '../participant/run-entry.ts';
import { type Bill, meanBillOf, sumOfBills, totalOf } from '../protocol/bill.ts';
import {
  type EntryResult,
  ERROR_CHARS_MAX,
  NO_RANKINGS,
  placeOf,
  type Round,
  type SavedRanking,
  type SavedRankings,
  withPlaces,
} from '../protocol/saved-ranking.ts';
import type { Submission } from '../protocol/shared-code.ts';
import { isBooksSolution } from './books-solution.ts';
import { withRenamedNodes } from './renamed-nodes.ts';

export interface RankingOptions {
  /** The book's card, and the instructor's own version of it. */
  readonly original: string;
  ownText(): Promise<string | undefined>;
  /** The second and the third cluster. */
  readonly others: readonly string[];
  /** The book's answers, which anyone can open. */
  readonly solutions: readonly string[];
  fetchText(id: number): Promise<{ readonly text: string } | Failure>;
  /** Runs one plugin's texts in order, and stops after the first that fails. */
  run(texts: readonly string[], options: EntryOptions): Promise<(Comparison | Failure)[]>;
  /** Has the server put everyone's newest plugin into the finale. */
  startFinale(round: Round): Promise<SavedRanking | Failure>;
  /** Resolves to a sentence if that failed. */
  save(ranking: SavedRanking): Promise<string | undefined>;
  /** How many plugins run at the same time. */
  readonly parallelism: number;
}

/** The book's own program on each of a round's clusters. */
interface Baseline {
  readonly clusters: readonly string[];
  readonly seed: number;
  readonly comparisons: readonly Comparison[];
  /** The mean time of a cluster. A plugin may take as long. */
  readonly tookMs: number;
}

/** Resolves to undefined if the round can't begin. */
type BeginRound = (stop: AbortSignal) => Promise<Baseline | undefined>;

/** Each plugin with a bill has a place. The default scheduler has none. */
export interface Row extends EntryResult {
  /** Undefined for the default scheduler. */
  readonly submission?: Submission;
  /** The sum of its bills. */
  readonly bill?: Bill;
  readonly isRunning?: boolean;
}

export class Ranking {
  /** Aborting it stops the ranking, and keeps the results so far. */
  readonly running: Signal<AbortController | undefined> = signal(undefined);
  /** Why nothing could be ranked or saved, or `''`. */
  readonly trouble: Signal<string> = signal('');
  /** The ranking on the screen, and the one that's running. */
  readonly shown: Signal<keyof SavedRankings> = signal('practice');
  readonly #saved = signal(NO_RANKINGS);
  /** The IDs of the submissions that are running. */
  readonly #underWay = signal<readonly number[]>([]);
  readonly #options: RankingOptions;
  #baseline: Baseline | undefined;
  #saving = Promise.resolve();
  #work = Promise.resolve();

  constructor(options: RankingOptions) {
    this.#options = options;
  }

  get #ranked(): SavedRanking {
    return this.#saved.value[this.shown.value];
  }

  get round(): Round | undefined {
    return this.#ranked.round;
  }

  /** The finale's plugins, if it's shown. */
  get entries(): readonly Submission[] | undefined {
    return this.#ranked.entries;
  }

  get hasFinale(): boolean {
    return this.#saved.value.finale.round !== undefined;
  }

  /** Shows what the server has kept: the finale, if there is one. */
  restore(saved: SavedRankings): void {
    this.#saved.value = saved;
    this.shown.value = saved.finale.round ? 'finale' : 'practice';
  }

  /** Takes what another window has saved. The ranking on the screen stays, unless the finale is new or gone. */
  refresh(saved: SavedRankings): void {
    if (this.hasFinale === (saved.finale.round !== undefined)) this.#saved.value = saved;
    else this.restore(saved);
  }

  /** Resolves when the results so far are saved. */
  async stop(): Promise<void> {
    this.running.peek()?.abort();
    await this.#work;
    await this.#saving;
  }

  /** The cluster that the instructor has put in the place of the book's first one. */
  async ownCluster(): Promise<string | undefined> {
    const { original, ownText } = this.#options;
    const own = contestCluster(await ownText(), original);
    return own === contestCluster(undefined, original) ? undefined : own;
  }

  /** The lowest bill first, and then the rows without one. */
  rows(submissions: readonly Submission[]): Row[] {
    const { round, results } = this.#ranked;
    const entries = submissions.map((submission): Row => {
      const isRunning = this.#underWay.value.includes(submission.id);
      return isRunning ? { submission, isRunning } : { submission, ...results[submission.id] };
    });
    const all = [round ? { bills: round.bills } : {}, ...entries] as Row[];
    const billed = all.flatMap(({ bills, ...row }) =>
      bills
        ? {
            ...row,
            bills,
            bill: sumOfBills(bills),
            ...(row.submission && { place: row.place ?? placeOf(bills, entries) }),
          }
        : [],
    );
    return [...billed.sort((a, b) => totalOf(a.bill) - totalOf(b.bill)), ...all.filter((row) => !row.bills)];
  }

  /** Runs the submissions that have no bill yet, or all of them if the clusters or the days have changed. */
  run(submissions: readonly Submission[], isFinale: boolean): Promise<void> {
    return this.#start(submissions, (stop) => this.#startRound(submissions, isFinale, stop));
  }

  /** Runs the finale's plugins that have no result, as after a reload in the middle of it. */
  async finishFinale(): Promise<void> {
    const { entries = [], results, round } = this.#saved.peek().finale;
    this.shown.value = 'finale';
    if (entries.every(({ id }) => results[id])) return;
    await this.#start(entries, async (stop) => {
      const prepared = await this.#prepareRound(true, stop);
      if (!prepared || prepared.round.digests === round?.digests) return prepared?.baseline;
      this.trouble.value = 'Your cluster.yaml has changed since the finale began. Run the finale again.';
      return undefined;
    });
  }

  #start(submissions: readonly Submission[], begin: BeginRound): Promise<void> {
    return this.running.peek() ? Promise.resolve() : (this.#work = this.#run(submissions, begin));
  }

  async #run(submissions: readonly Submission[], begin: BeginRound): Promise<void> {
    const { signal: stop } = (this.running.value = new AbortController());
    this.trouble.value = '';
    try {
      const baseline = await begin(stop);
      if (!baseline) return;
      const queue = (this.entries ?? submissions).filter(({ id }) => !this.#ranked.results[id]?.bills);
      const work = async (): Promise<void> => {
        for (let next = queue.shift(); next && !stop.aborted; next = queue.shift()) {
          const { id } = next;
          this.#underWay.value = [...this.#underWay.peek(), id];
          // A program can send anything as its trace.
          const result = await this.#resultOf(id, baseline, stop).catch(() => ({
            error: 'Its result can’t be read.',
          }));
          const ranked = this.#ranked;
          if (!stop.aborted) this.#keep({ ...ranked, results: { ...ranked.results, [id]: result } });
          this.#underWay.value = this.#underWay.peek().filter((other) => other !== id);
        }
      };
      await Promise.all(Array.from({ length: this.#options.parallelism }, work));
      await this.#saving;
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
      this.round?.digests === round.digests ? this.#ranked.results : {},
    ).filter(([id]) => submissions.some((each) => `${each.id}` === id));
    this.#keep({ round, results: Object.fromEntries(stillValid) });
    return baseline;
  }

  /** Runs the default scheduler on the round's clusters. */
  async #prepareRound(
    isFinale: boolean,
    stop: AbortSignal,
  ): Promise<{ baseline: Baseline; round: Round } | undefined> {
    const { original, others } = this.#options;
    const changed = await this.ownCluster();
    const isBooksCluster = changed === undefined;
    const own = changed ?? contestCluster(undefined, original);
    const clusters = [own, ...others].map((text, at) =>
      isFinale && (at > 0 || isBooksCluster) ? withRenamedNodes(text) : text,
    );
    const baseline = await this.#baselineFor(clusters, isFinale ? FINALE_SEED : PRACTICE_SEED, stop);
    if (!baseline || stop.aborted) return undefined;
    const digests = baseline.comparisons.map(({ digest }) => digest).join();
    const bills = baseline.comparisons.map((comparison) => meanBillOf(comparison, 'without'));
    return { baseline, round: { isFinale, isBooksCluster, digests, bills } };
  }

  async #startFinale(round: Round): Promise<boolean> {
    const starting = this.#options.startFinale(round).then((finale) => {
      if ('error' in finale) this.trouble.value = `Couldn’t start the finale. ${finale.error}`;
      else this.restore({ ...this.#saved.peek(), finale });
    });
    await (this.#saving = starting);
    return this.trouble.peek() === '';
  }

  async #baselineFor(
    clusters: readonly string[],
    seed: number,
    stop: AbortSignal,
  ): Promise<Baseline | undefined> {
    const { original, run } = this.#options;
    const known = this.#baseline;
    if (known?.seed === seed && known.clusters[0] === clusters[0]) return known;
    const startedAt = performance.now();
    const texts = clusters.map((text) => contestEntry(original, text));
    const results = await run(texts, { seed, timeoutMs: BOOK_RUN_TIMEOUT_MS, stop });
    if (stop.aborted) return undefined;
    const failure = results.find((result) => 'error' in result);
    if (failure) {
      this.trouble.value = `Couldn’t run the default scheduler on your cluster. ${failure.error}`;
      return undefined;
    }
    const tookMs = (performance.now() - startedAt) / clusters.length;
    return (this.#baseline = { clusters, seed, comparisons: results as Comparison[], tookMs });
  }

  async #resultOf(
    id: number,
    { clusters, seed, comparisons, tookMs }: Baseline,
    stop: AbortSignal,
  ): Promise<EntryResult> {
    const sent = await this.#options.fetchText(id);
    if ('error' in sent) return sent;
    const texts = clusters.map((text) => contestEntry(sent.text, text));
    const results = await this.#options.run(texts, {
      seed,
      timeoutMs: Math.max(runLimitMs(), tookMs),
      stop,
    });
    const bills: Bill[] = [];
    for (const [at, comparison] of comparisons.entries()) {
      const bill = billIn(results[at] as Comparison | Failure, comparison);
      if ('error' in bill)
        return {
          error: `${at > 0 ? `On ${contestClusters[at]?.file}: ` : ''}${bill.error}`.slice(
            0,
            ERROR_CHARS_MAX,
          ),
        };
      bills.push(bill);
    }
    const isBooks = isBooksSolution(codeIn(sent.text), this.#options.solutions);
    const isUnrepeatable = results.some((result) => 'days' in result && result.repeats === false);
    return { bills, ...(isBooks && { isBooksSolution: true }), ...(isUnrepeatable && { isUnrepeatable }) };
  }

  /** Saves the newest ranking on the class's server, one request at a time. */
  #keep(ranking: SavedRanking): void {
    const ranked = withPlaces(ranking);
    this.#saved.value = { ...this.#saved.peek(), [this.shown.peek()]: ranked };
    this.#saving = this.#saving.then(async () => {
      if (!Object.values(this.#saved.peek()).includes(ranked)) return;
      const trouble = await this.#options.save({ round: ranked.round, results: ranked.results });
      this.trouble.value = trouble
        ? `The ranking wasn’t saved. ${trouble} Run it again when that’s fixed.`
        : '';
    });
  }
}

/** The plugin's run only says where the Pods went. The nodes and their prices are the baseline's. */
function billIn(result: Comparison | Failure, baseline: Comparison): Bill | Failure {
  const failure = failureIn(result);
  if (failure) return failure;
  const { days, digest } = result as Comparison;
  if (digest !== baseline.digest || days.length !== baseline.days.length)
    return { error: 'It changes the cluster or the days, so it can’t be compared.' };
  return meanBillOf({ ...baseline, days }, 'with');
}
