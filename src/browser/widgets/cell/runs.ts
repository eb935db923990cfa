/** Runs a card's program whenever its draft changes, or the reader asks. `state` owns the result. */

import { computed, effect, type ReadonlySignal, signal, untracked } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { BOOK_RUN_TIMEOUT_MS } from '../../../runtime/protocol.ts';
import type { ProgramState } from '../../state/run/program-state.ts';
import type { Purpose } from '../../state/run/purposes.ts';
import type { RunSlot, Ticket } from '../../state/run/run-service.ts';
import type { RunStore } from '../../state/run/run-store.ts';
import type { Draft } from '../../state/saved-work/draft.ts';
import { type CardKind, QUICK_RERUNS } from './kind.ts';

export interface RunOptions {
  /** What started the run. Defaults to the Run button. */
  readonly purpose?: Purpose;
  /** Uses the WebContainer if it's ready, as Run does, but without approving code from a link. */
  readonly prefersContainer?: boolean;
  /** The event of the book's run after which the reader's program takes over. */
  readonly from?: number;
  readonly timeoutMs?: number | undefined;
}

/** The pause after typing is long enough that the reader has probably finished a word. */
const SLOW_RERUNS = { pauseMs: 250, graceMs: 0 };
/** A program that takes less than this gets `QUICK_RERUNS`. */
const QUICK_RUN_MS = 100;

export class Runs {
  readonly #seed = signal<number | undefined>(undefined);
  readonly #purpose = signal<Purpose | undefined>(undefined);
  readonly #progress = signal('');
  readonly #panel = signal<ComponentChildren>(undefined);

  /** The random seed that the reader chose, or undefined for the default. */
  readonly seed: ReadonlySignal<number | undefined> = this.#seed;
  /** The ticket of the run in progress, if any. Aborting it stops the run. */
  readonly running: ReadonlySignal<Ticket | undefined> = computed(() => this.#slot.running.value);
  /** Whether a run is planned, or under way. */
  readonly isBusy: ReadonlySignal<boolean> = computed(() => this.#slot.isBusy.value);
  /** The purpose of the run that was asked for last. */
  readonly purpose: ReadonlySignal<Purpose | undefined> = this.#purpose;
  /** A progress message for a long run, giving the time simulated so far. */
  readonly progress: ReadonlySignal<string> = this.#progress;
  readonly state: ProgramState;
  /** The panel that a run has opened below the buttons, such as a shell. */
  readonly panel: ReadonlySignal<ComponentChildren> = this.#panel;
  /** The slot for comparing a typed edit with the original, which waits until the page has nothing else to run. */
  readonly comparison: RunSlot<void>;
  /** The longer time limit that the reader has asked for. It also applies to their next edits. */
  extendedTimeoutMs: number | undefined;
  /**
   * Whether the latest run follows a press, such as on Run or a checkbox. Screen readers only announce such a
   * run. They stay quiet during typing, and read the picture's caption after one of its controls.
   */
  followsPress = false;
  /** Whether the reader has edited the card or pressed Run on this visit. Opening saved work doesn't count. */
  wasUsedByReader = false;
  /** Ends the automatic runs, for a card that's removed while its draft lives on. */
  readonly stopFollowingDraft: () => void;
  readonly #draft: Draft;
  readonly #reruns: CardKind['reruns'];
  readonly #store: RunStore;
  readonly #slot: RunSlot<void>;
  readonly #run: (options: RunOptions, ticket: Ticket) => Promise<void>;
  /** The text that needs no new run, because it has been asked for, or the card opened with it. */
  #handledText: string | undefined;
  #lastRunMs = Number.POSITIVE_INFINITY;

  constructor(
    { key, original }: { readonly key: string; readonly original: string },
    draft: Draft,
    reruns: CardKind['reruns'],
    store: RunStore,
    run: (options: RunOptions, ticket: Ticket) => Promise<void>,
  ) {
    this.#draft = draft;
    this.#reruns = reruns;
    this.#store = store;
    this.#slot = store.createSlot();
    this.state = store.addProgram({ key, original, text: draft.text, isBusy: this.isBusy });
    this.comparison = store.service.createSlot('extra');
    this.#run = run;
    this.stopFollowingDraft = this.#followDraft();
  }

  /** Runs each new text, whether it comes from typing, Undo, an import or another tab. */
  #followDraft(): () => void {
    const { text, origin, isOpening } = this.#draft;
    // A hidden tab would compete with the one in which the reader types.
    const isHidden = signal(document.hidden);
    document.addEventListener('visibilitychange', () => (isHidden.value = document.hidden));
    let wasOpening = true;
    const stop = effect(() => {
      // Each page decides for itself whether to run the text that its card opens with.
      if (wasOpening) this.#handledText = text.value;
      wasOpening = isOpening.value;
      // After someone else's code, even the text from before it is new.
      if (origin.value.waitsForRun) this.#handledText = undefined;
      const isNew = text.value !== this.#handledText;
      if (origin.value.waitsForRun) untracked(() => this.cancelRerun());
      else if (isNew && !isHidden.value) untracked(() => this.rerunAfterPause());
    });
    return () => {
      stop();
      this.cancelRerun();
    };
  }

  /** Whether any run has begun on this visit. */
  get hasBegun(): boolean {
    return this.#slot.hasBegun;
  }

  async start(options: RunOptions, pauseMs = 0): Promise<void> {
    const { purpose = 'button', timeoutMs = this.extendedTimeoutMs } = options;
    this.wasUsedByReader ||= purpose === 'button';
    if (purpose !== 'typing') this.followsPress = purpose === 'button';
    // Pressing Run approves outside code. The button for more time doesn't, because the text may have changed
    // since it appeared.
    if (purpose === 'button' && !options.timeoutMs) this.#draft.allowRuns();
    if (this.#draft.origin.peek().waitsForRun) return this.cancelRerun();
    this.extendedTimeoutMs = timeoutMs;
    this.#handledText = this.#draft.text.peek();
    this.#purpose.value = purpose;
    // Let a control's run end, so that a dragged slider skips values, but keeps the warmed-up worker.
    const graceMs =
      purpose === 'control' ? BOOK_RUN_TIMEOUT_MS : purpose === 'typing' ? this.#timingOf('graceMs') : 0;
    const ended = this.#slot.request({ pauseMs, graceMs, run: (ticket) => this.#runNow(options, ticket) });
    if (purpose === 'button') this.#store.service.retry();
    await ended;
  }

  async #runNow(options: RunOptions, ticket: Ticket): Promise<void> {
    // A link may have opened while the job was waiting.
    if (this.#draft.origin.peek().waitsForRun) return;
    // Don't announce each of the tries while the network is down.
    if (this.#slot.failure.peek()) this.followsPress = false;
    this.#progress.value = '';
    const startedAt = performance.now();
    await this.#run(options, ticket);
    const hasError = this.state.output.peek()?.outputs.some(({ kind }) => kind === 'error');
    // A run that was stopped or has failed says nothing about how long the program takes.
    if (!ticket.signal.aborted && !hasError) this.#lastRunMs = performance.now() - startedAt;
  }

  /** Like Run, but never approves outside code. */
  repeat(timeoutMs?: number): void {
    if (!this.#draft.origin.peek().waitsForRun) void this.start({ timeoutMs });
  }

  rerunAfterPause(): void {
    void this.start({ purpose: 'typing' }, this.#timingOf('pauseMs'));
  }

  #timingOf(name: 'pauseMs' | 'graceMs'): number {
    return this.#reruns?.[name] ?? (this.#lastRunMs < QUICK_RUN_MS ? QUICK_RERUNS : SLOW_RERUNS)[name];
  }

  cancelRerun(): void {
    this.#slot.dropWaitingJob();
  }

  /** Resolves when the run triggered by the last edit has ended, or the run that replaced it. */
  settled(): Promise<void> {
    return this.#slot.settled();
  }

  setSeed(seed: number | undefined): void {
    this.#seed.value = seed;
  }

  showProgress(message: string): void {
    this.#progress.value = message;
  }

  /** Shows a panel below the buttons. Pass undefined to close it. */
  showPanel(panel: ComponentChildren): void {
    this.#panel.value = panel;
  }

  /** Stops the run that's under way or planned, and forgets the last result. */
  clear(): void {
    this.#slot.clear();
    this.#handledText = undefined;
    this.state.showResult();
  }
}
