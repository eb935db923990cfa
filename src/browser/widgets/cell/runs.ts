/** Decides when a card's program runs, and holds the run that's under way and the last result. */
import { type ReadonlySignal, signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import type { CheckResult } from '../../../explain/exercise/checks.ts';
import type { CellRuntime, Output } from '../../../runtime/protocol.ts';
import type { MarkedLine } from '../../state/change/output-changes.ts';
import type { Part, SentencePair } from '../../state/change/sentence.ts';
import type { Trigger } from '../../state/run/run.ts';
import type { Draft } from '../../state/saved-work/draft.ts';
import type { FileProblem } from '../editor/editor.ts';
import type { Extensions } from './extensions.ts';

export interface Result {
  /** The text that ran. */
  readonly code: string;
  readonly outputs: readonly Output[];
  /** The run's ID in the store. Undefined for a result from an earlier visit. */
  readonly run?: number;
  /** The reader pressed Run, as opposed to typing or using a control in the picture. */
  readonly wasAskedFor?: boolean;
  /** The bold sentence, if the book's authors wrote it: a suggested change's, or an exercise's. */
  readonly sentence?: readonly Part[] | undefined;
  /** The comparison with the book's run. It's the bold sentence if neither they nor the picture have one. */
  readonly comparison?: (SentencePair & { readonly isPending?: boolean }) | undefined;
  /** The output of a step's edited program, compared with the book's. */
  readonly lines?: readonly MarkedLine[] | undefined;
  /** What Kubernetes did after an error, or a hint. Code is in backquotes. */
  readonly advice?: string | undefined;
  /** The advice says what Kubernetes did, which the picture's answer says too. */
  readonly isConsequence?: boolean | undefined;
  /** Mistakes in the YAML files that didn't stop the program. */
  readonly problems?: readonly FileProblem[] | undefined;
  /** What else the reader should know, below the output. */
  readonly note?: string | undefined;
}

export interface RunOptions {
  /** By default, the reader pressed Run. */
  readonly trigger?: Trigger;
  /** The event of the book's run after which the reader's program takes over. */
  readonly from?: number;
  readonly timeoutMs?: number | undefined;
}

/** A pause this long means that the reader has finished a word. */
const PAUSE_MS = 250;
/** A run that takes less than `QUICK_RUN_MS` is over before the next key, so it needn't wait for the end of the word. */
const QUICK_PAUSE_MS = 80;
const QUICK_RUN_MS = 100;

export class Runs {
  readonly #seed = signal<number | undefined>(undefined);
  readonly #running = signal<AbortController | undefined>(undefined);
  readonly #progress = signal('');
  readonly #result = signal<Result | undefined>(undefined);
  readonly #ranIn = signal<CellRuntime['kind'] | undefined>(undefined);
  readonly #didNotStart = signal(false);
  readonly #checks = signal<readonly CheckResult[]>([]);
  readonly #isSolved = signal(false);
  readonly #panel = signal<ComponentChildren>(undefined);

  /** Undefined is the book's seed. */
  readonly seed: ReadonlySignal<number | undefined> = this.#seed;
  /** Stops the run that's under way. */
  readonly running: ReadonlySignal<AbortController | undefined> = this.#running;
  /** How far a long run has got. */
  readonly progress: ReadonlySignal<string> = this.#progress;
  readonly result: ReadonlySignal<Result | undefined> = this.#result;
  /** Where the result came from. */
  readonly ranIn: ReadonlySignal<CellRuntime['kind'] | undefined> = this.#ranIn;
  /** The last run couldn't start, so the result is from an earlier one. */
  readonly didNotStart: ReadonlySignal<boolean> = this.#didNotStart;
  /** An exercise's checks of the last run. */
  readonly checks: ReadonlySignal<readonly CheckResult[]> = this.#checks;
  readonly isSolved: ReadonlySignal<boolean> = this.#isSolved;
  /** What a run has opened below the buttons, such as a shell. */
  readonly panel: ReadonlySignal<ComponentChildren> = this.#panel;
  /** The longer time limit that the reader has asked for. It also applies to their next edits. */
  grantedMs: number | undefined;
  readonly #draft: Draft;
  readonly #extensions: Extensions;
  readonly #run: (options: RunOptions) => Promise<void>;
  /** Aborts the last run's listeners when the next run starts. */
  #lastRun: AbortController | undefined;
  #underWay: Promise<void> | undefined;
  #rerun: Promise<unknown> | undefined;
  #turn = 0;
  #lastRunMs = Number.POSITIVE_INFINITY;
  #pause: ReturnType<typeof setTimeout> | undefined;

  constructor(draft: Draft, extensions: Extensions, run: (options: RunOptions) => Promise<void>) {
    this.#draft = draft;
    this.#extensions = extensions;
    this.#run = run;
  }

  /** Whether any run has begun on this visit. */
  get hasBegun(): boolean {
    return this.#lastRun !== undefined;
  }

  async start(options: RunOptions): Promise<void> {
    this.cancelRerun();
    const { trigger = 'button', timeoutMs = this.grantedMs } = options;
    const turn = ++this.#turn;
    const patienceMs = this.#extensions.get('patienceMs');
    if (trigger === 'typing' && patienceMs) {
      await Promise.race([this.#underWay, new Promise((resolve) => setTimeout(resolve, patienceMs))]);
      if (turn !== this.#turn) return;
    }
    // The button for more time belongs to the last run, whose text may be gone.
    if (trigger === 'button' && !options.timeoutMs) this.#draft.allowRuns();
    if (this.#draft.origin.peek().waitsForRun) return;
    this.grantedMs = timeoutMs;
    const startedAt = performance.now();
    this.#underWay = this.#run(options);
    await this.#underWay;
    const hasError = this.result.peek()?.outputs.some(({ kind }) => kind === 'error');
    // A run that was stopped or has failed says nothing about how long the program takes.
    if (!this.running.peek() && !hasError) this.#lastRunMs = performance.now() - startedAt;
  }

  rerunAfterPause(): void {
    this.cancelRerun();
    if (this.#draft.origin.peek().waitsForRun) return;
    const pauseMs =
      this.#extensions.get('pauseMs') ?? (this.#lastRunMs < QUICK_RUN_MS ? QUICK_PAUSE_MS : PAUSE_MS);
    this.#rerun = new Promise((resolve) => {
      const pause = setTimeout(
        () => resolve(this.#pause === pause && this.start({ trigger: 'typing' })),
        pauseMs,
      );
      this.#pause = pause;
    });
  }

  cancelRerun(): void {
    this.#pause = undefined;
  }

  /** Resolves when the run that the last edit asked for has ended, or the run that took its place. */
  async settled(): Promise<void> {
    await this.#rerun;
    await this.#underWay;
  }

  useSeed(seed: number | undefined): void {
    this.#seed.value = seed;
  }

  /** Stops the last run, and returns what stops the new one. */
  begin(): AbortController {
    this.#lastRun?.abort();
    this.#progress.value = '';
    return (this.#lastRun = this.#running.value = new AbortController());
  }

  showProgress(words: string): void {
    this.#progress.value = words;
  }

  noteStart(hasStarted: boolean): void {
    this.#didNotStart.value = !hasStarted;
  }

  noteRuntime(kind: CellRuntime['kind'] | undefined): void {
    this.#ranIn.value = kind;
  }

  /** Does nothing if a later run has begun. */
  end(running: AbortController): void {
    if (this.#running.peek() === running) this.#running.value = undefined;
  }

  showResult(result: Result): void {
    this.#result.value = result;
  }

  showChecks(checks: readonly CheckResult[]): void {
    this.#checks.value = checks;
  }

  markSolved(): void {
    this.#isSolved.value = true;
  }

  /** Undefined closes the panel. */
  showPanel(panel: ComponentChildren): void {
    this.#panel.value = panel;
  }

  /** Stops the run that's under way or planned, and forgets the last result. */
  clear(): void {
    this.cancelRerun();
    this.#lastRun?.abort();
    this.#running.value = this.#result.value = undefined;
    this.#checks.value = [];
  }
}
