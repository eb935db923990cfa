/** Ranks the room's plugins for step 14. Nothing runs until the instructor asks, and each result appears when it's ready. */
import { type Signal, signal } from '@preact/signals';
import type { Comparison } from '#engine';
import type { Submission } from '../../../cli/workshop/class/shared-code.ts';
import { type Standing, standingOf } from '../../../explain/questions/comparison.ts';
import { BOOK_RUN_TIMEOUT_MS, RUN_TIMEOUT_MS } from '../../../runtime/protocol.ts';
import { contestCluster, contestEntry } from '../../widgets/class/contest.ts';
import type { Failure } from './run-entry.ts';

export interface RankingOptions {
  /** The book's card for step 14, and the instructor's own version of it. */
  readonly original: string;
  ownText(): Promise<string | undefined>;
  fetchText(id: number): Promise<{ readonly text: string } | Failure>;
  run(text: string, timeoutMs: number, stop: AbortSignal): Promise<Comparison | Failure>;
  /** How many entries run at the same time. */
  readonly parallelism: number;
}

/** The book's own program on the instructor's cluster. */
export interface Baseline {
  readonly cluster: string;
  readonly isBooksCluster: boolean;
  readonly comparison: Comparison;
  readonly tookMs: number;
}

export interface EntryResult {
  readonly standing?: Standing;
  readonly error?: string;
  readonly isRunning?: boolean;
}

export interface Row extends EntryResult {
  /** Undefined for the default scheduler. */
  readonly submission?: Submission;
  /** Equal results share a place. */
  readonly place?: number;
}

const ERROR_CHARS_MAX = 200;

export class Ranking {
  readonly baseline: Signal<Baseline | undefined> = signal(undefined);
  /** Aborting it stops the ranking, and keeps the results so far. */
  readonly running: Signal<AbortController | undefined> = signal(undefined);
  /** Why nothing could be ranked, or `''`. */
  readonly trouble: Signal<string> = signal('');
  readonly #outcomes = signal<Readonly<Record<number, EntryResult>>>({});
  readonly #options: RankingOptions;

  constructor(options: RankingOptions) {
    this.#options = options;
  }

  /** The best first, and then those without a result. */
  rows(submissions: readonly Submission[]): Row[] {
    const baseline = this.baseline.value;
    const rows: Row[] = [
      baseline ? { standing: standingOf(baseline.comparison, 'without') } : {},
      ...submissions.map((submission) => ({ submission, ...this.#outcomes.value[submission.id] })),
    ];
    const standings = rows.flatMap(({ standing }) => standing ?? []);
    const placeOf = (standing: Standing): number =>
      1 + standings.filter((other) => beats(other, standing)).length;
    const last = rows.length + 1;
    return rows
      .map((row) => (row.standing ? { ...row, place: placeOf(row.standing) } : row))
      .sort((a, b) => (a.place ?? last) - (b.place ?? last));
  }

  /** Runs the submissions that have no place yet, or all of them if the instructor's cluster has changed. */
  async run(submissions: readonly Submission[]): Promise<void> {
    if (this.running.peek()) return;
    const { signal: stop } = (this.running.value = new AbortController());
    this.trouble.value = '';
    try {
      const baseline = await this.#currentBaseline(stop);
      if (!baseline) return;
      const queue = submissions.filter(({ id }) => !this.#outcomes.peek()[id]?.standing);
      const work = async (): Promise<void> => {
        for (let next = queue.shift(); next && !stop.aborted; next = queue.shift()) {
          this.#set(next.id, { isRunning: true });
          // A program can send anything as its trace.
          const outcome = await this.#outcomeOf(next, baseline, stop).catch(() => ({
            error: 'Its result can’t be read.',
          }));
          this.#set(next.id, stop.aborted ? {} : outcome);
        }
      };
      await Promise.all(Array.from({ length: this.#options.parallelism }, work));
    } finally {
      this.running.value = undefined;
    }
  }

  async #currentBaseline(stop: AbortSignal): Promise<Baseline | undefined> {
    const { original, ownText, run } = this.#options;
    const cluster = contestCluster(await ownText(), original);
    if (cluster === this.baseline.peek()?.cluster) return this.baseline.peek();
    this.baseline.value = undefined;
    this.#outcomes.value = {};
    const startedAt = performance.now();
    const comparison = await run(contestEntry(original, cluster), BOOK_RUN_TIMEOUT_MS, stop);
    if ('error' in comparison) {
      if (!stop.aborted)
        this.trouble.value = `Couldn’t run the default scheduler on your cluster. ${comparison.error}`;
      return undefined;
    }
    const isBooksCluster = cluster === contestCluster(undefined, original);
    this.baseline.value = { cluster, isBooksCluster, comparison, tookMs: performance.now() - startedAt };
    return this.baseline.peek();
  }

  async #outcomeOf({ id }: Submission, baseline: Baseline, stop: AbortSignal): Promise<EntryResult> {
    const sent = await this.#options.fetchText(id);
    if ('error' in sent) return sent;
    if (stop.aborted) return {};
    const timeoutMs = Math.max(RUN_TIMEOUT_MS, baseline.tookMs);
    const result = await this.#options.run(contestEntry(sent.text, baseline.cluster), timeoutMs, stop);
    if ('error' in result) return { error: result.error.slice(0, ERROR_CHARS_MAX) };
    const failure = result.days.at(-1)?.with.error;
    if (failure) return { error: `Day ${result.days.length}: ${failure}`.slice(0, ERROR_CHARS_MAX) };
    const { digest, days } = baseline.comparison;
    if (result.digest !== digest || result.days.length !== days.length)
      return { error: 'It changes the cluster or the days, so it can’t be compared.' };
    const { goalDays, cost } = standingOf(result, 'with');
    return Number.isFinite(cost) ? { standing: { goalDays, cost } } : { error: 'Its cost isn’t a number.' };
  }

  #set(id: number, outcome: EntryResult): void {
    this.#outcomes.value = { ...this.#outcomes.peek(), [id]: outcome };
  }
}

/** Costs that look the same in the table are a tie. */
const cents = ({ cost }: Standing): number => Number(cost.toFixed(2));

const beats = (one: Standing, other: Standing): boolean =>
  (one.goalDays - other.goalDays || cents(other) - cents(one)) > 0;
