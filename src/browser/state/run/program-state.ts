/**
 * Owns the result of one program: a card's, or a copy of the book's that a picture's controls change. The store tells
 * it when a run starts, is shown, and ends. Every view of that program derives from it.
 */
import { batch, computed, type ReadonlySignal, signal } from '@preact/signals';
import { hasErrors, hasUnreadableFile, isHalfTyped } from '../../../explain/questions/half-typed.ts';
import { type TaskStatus, UNFINISHED } from '../../../explain/task-status.ts';
import type { CardResultData, ResultFacts, RunOutput } from './card-result.ts';
import { outcomeOf } from './outcome.ts';
import { isCurrent, type PageRun } from './run.ts';

export interface ProgramSource {
  /** Identifies the program's runs, as their `cell.key`. */
  readonly key: string;
  /** The program's text before any edits. */
  readonly original: string;
  /** The program's files now. */
  readonly text: ReadonlySignal<string>;
  /** Whether a run of the program is planned, or under way. */
  readonly isBusy: ReadonlySignal<boolean>;
}

/** A run that can still grow, because terminal commands add events to it. */
type GrowingRun = ReadonlySignal<PageRun>;

export class ProgramState {
  readonly #started = signal<PageRun | undefined>(undefined);
  readonly #ended = signal<PageRun | undefined>(undefined);
  readonly #attempt = signal<PageRun | undefined>(undefined);
  readonly #shown = signal<GrowingRun | undefined>(undefined);
  readonly #lastGood = signal<GrowingRun | undefined>(undefined);
  readonly #output = signal<RunOutput | undefined>(undefined);
  readonly #resultRun = signal<PageRun | undefined>(undefined);
  readonly #facts = signal<ResultFacts>({});
  readonly #tasks = signal<{ readonly code?: string; readonly all: readonly TaskStatus[] }>({ all: [] });

  readonly source: ProgramSource;
  /** Whether the card's last job couldn't start a run, so that the result is from an earlier one. */
  readonly didNotStart = signal(false);
  /** The keys of the tasks that have been done on this visit. A page removes a key to open that task again. */
  readonly doneKeys = signal<readonly string[]>([]);
  /** The last shown run whose end no terminal command has replaced. */
  lastWhole: GrowingRun | undefined;

  /** The last run that has started, as it was at its start. */
  readonly started: ReadonlySignal<PageRun | undefined> = this.#started;
  readonly isRunning: ReadonlySignal<boolean> = computed(
    () => this.#started.value?.id !== this.#ended.value?.id,
  );
  /** The last run that has ended, without the commands that came after it. */
  readonly ended: ReadonlySignal<PageRun | undefined> = this.#ended;
  /** Like `ended`, but only a run that followed a change or a press. It may have no cluster to draw. */
  readonly attempt: ReadonlySignal<PageRun | undefined> = this.#attempt;
  /** The last run that the store has shown, with its commands. The terminal may have gone on to another program. */
  readonly shown: ReadonlySignal<PageRun | undefined> = computed(() => this.#shown.value?.value);
  /** Whether the last attempt has ended without anything to draw, as after a syntax error. */
  readonly isUndrawable: ReadonlySignal<boolean> = computed(() => {
    const attempt = this.#attempt.value;
    return !!attempt && attempt.status !== 'stopped' && attempt.id > (this.shown.value?.id ?? 0);
  });
  /** The run in the picture, or undefined for the build's. A failed run isn't drawn next to a newer one's error. */
  readonly drawn: ReadonlySignal<PageRun | undefined> = computed(
    () => (this.isUndrawable.value ? this.#lastGood : this.#shown).value?.value,
  );

  /** What the card printed last. It follows `ended` once the code that explains a run has loaded. */
  readonly output: ReadonlySignal<RunOutput | undefined> = this.#output;
  /** The run that `output` comes from. Undefined for an output from an earlier visit. */
  readonly resultRun: ReadonlySignal<PageRun | undefined> = this.#resultRun;
  /** `output`, with the facts about its run so far. */
  readonly result: ReadonlySignal<CardResultData | undefined> = computed(
    () => this.#output.value && { ...this.#output.value, ...this.#facts.value },
  );
  /** `result`, if the current files have produced it on this visit. */
  readonly current: ReadonlySignal<CardResultData | undefined> = computed(() => {
    const result = this.result.value;
    return result?.run && isCurrent(result, this.source.text.value) ? result : undefined;
  });
  /** The tasks' statuses, and the files that were judged. The statuses stay while newer files run. */
  readonly tasks: ReadonlySignal<{ readonly code?: string; readonly all: readonly TaskStatus[] }> =
    this.#tasks;

  constructor(source: ProgramSource) {
    this.source = source;
  }

  /** Whether `code` is an earlier version of the files, and no run of the current ones is on its way. */
  isOutdated(code: string | undefined): boolean {
    return code !== this.source.text.value && !this.source.isBusy.value;
  }

  noteStart(run: PageRun): void {
    this.#started.value = run;
  }

  noteShown(run: GrowingRun): void {
    if (run.peek().stretches.length === 0) this.lastWhole = run;
    this.#shown.value = run;
  }

  noteEnd(run: PageRun): void {
    if (run.id === this.shown.peek()?.id && !hasErrors(run)) this.#lastGood.value = this.#shown.peek();
    // Ignore a run that a newer one of this program has replaced.
    if (run.id !== this.#started.peek()?.id) return;
    this.#ended.value = run;
    // The page and the terminal only repeat a run that the picture already has.
    if (run.purpose !== 'page' && run.purpose !== 'terminal') this.#attempt.value = run;
  }

  /** Replaces the result, and drops its facts. Without arguments, the card has no result. */
  showResult(output?: RunOutput, run?: PageRun): void {
    batch(() => {
      this.#output.value = output;
      this.#resultRun.value = run;
      this.#facts.value = {};
    });
  }

  /** Adds facts about the run with this ID, unless the result is another run's by now. */
  addFacts(id: number | undefined, facts: ResultFacts): void {
    if (id === this.#output.peek()?.run) this.#facts.value = { ...this.#facts.peek(), ...facts };
  }

  /** Gives the program its tasks, before any of them has been judged. */
  listTasks(keys: readonly string[]): void {
    this.#tasks.value = { all: keys.map((key) => ({ key, state: 'trying', sentence: '' })) };
  }

  /**
   * Records a judge's statuses for the current files, and returns the keys of the tasks that are done. If the judge can't tell, the
   * statuses stay, unless the run has failed.
   */
  recordTasks(judged: readonly TaskStatus[] | undefined): string[] {
    const result = this.current.peek();
    // An unfinished run earns nothing, however far it got. Its judge may only word the error.
    const isTrusted = !result?.isUnfinished || judged?.every(({ state }) => state === 'has an error');
    const failure = result && describeFailure(result);
    const all =
      (isTrusted && judged) || (failure && this.#tasks.peek().all.map(({ key }) => ({ key, ...failure })));
    if (!all) return [];
    this.#tasks.value = { code: this.source.text.peek(), all };
    const done = all.flatMap(({ key, state }) => (state === 'done' ? key : []));
    const added = done.filter((key) => !this.doneKeys.peek().includes(key));
    if (added.length > 0) this.doneKeys.value = [...this.doneKeys.peek(), ...added];
    return done;
  }
}

/** Whether a run replaces the one in the picture and the terminal. While the reader types, a broken one doesn't. */
export function isWorthShowing({ purpose, status, clusters, outputs, events }: PageRun): boolean {
  if (clusters === 0) return false;
  if (purpose !== 'typing' || hasUnreadableFile(events)) return true;
  return status !== 'failed' && status !== 'stopped' && !isHalfTyped(outputs, events);
}

/** Leaves out the error's line, so that a class can group the participants who made the same mistake. */
function describeFailure(result: RunOutput): Omit<TaskStatus, 'key'> | undefined {
  const outcome = outcomeOf(result);
  if (outcome.kind === 'failed')
    return { state: 'has an error', sentence: `Error: ${outcome.error.message}` };
  return result.isUnfinished ? { state: 'trying', sentence: UNFINISHED } : undefined;
}
