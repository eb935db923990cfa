/**
 * A card's tasks. Each kind of task only judges a result. This file does the rest for all of them: it knows when
 * to ask, what an error, an unfinished run or our own failure means, and when a task gets its mark.
 */
import { computed, effect, type ReadonlySignal, signal, untracked } from '@preact/signals';
import { type TaskStatus, UNFINISHED } from '../../../explain/task-status.ts';
import { outcomeOf, wasNotRun } from '../../state/run/outcome.ts';
import type { PageStore } from '../../state/run/page-store.ts';
import { isCurrent } from '../../state/run/run.ts';
import type { Draft } from '../../state/saved-work/draft.ts';
import { noteSolved } from '../../state/saved-work/note-progress.ts';
import { isForeign } from '../../state/saved-work/origin.ts';
import type { CardResultData, Runs } from './runs.ts';
import type { CellSource } from './source.ts';

export interface TaskJudge {
  /** The tasks' keys, in the book's order. */
  readonly keys: readonly string[];
  /**
   * Returns each task's status, or undefined if it can't tell. The statuses then stay, unless the run has failed.
   * @param result the card's result, if it belongs to the current files
   */
  judge(result: CardResultData | undefined): readonly TaskStatus[] | undefined;
  /** Whether the judge is waiting for more runs. */
  isPending?(): boolean;
  /** Whether the reader has begun. By default, they have once the files differ from the book's. */
  hasStarted?(): boolean;
  /** The key of the task that the card shows. */
  focus?(): string;
  /** Saves a task's mark. By default, that's its key. */
  saveMark?(key: string, text: string): void;
}

/** The part of a `Cell` that its tasks need. */
interface Card {
  readonly source: CellSource;
  readonly step: number;
  readonly draft: Draft;
  readonly runs: Runs;
  readonly store: PageStore;
}

export class CardTasks {
  readonly #card: Card;
  readonly #judge = signal<TaskJudge | undefined>(undefined);
  readonly #judged = signal<{ readonly code?: string; readonly all: readonly TaskStatus[] }>({ all: [] });
  readonly #hasStarted = signal(false);

  /** The files that were judged last. The statuses stay while newer files run. */
  readonly code: ReadonlySignal<string | undefined> = computed(() => this.#judged.value.code);
  readonly all: ReadonlySignal<readonly TaskStatus[]> = computed(() =>
    this.#judged.value.all.map((status) =>
      this.#hasStarted.value || status.state === 'done' || status.state === 'has an error'
        ? status
        : { ...status, state: 'not started' },
    ),
  );
  readonly isPending: ReadonlySignal<boolean> = computed(
    () => this.#card.runs.isBusy.value || !!this.#judge.value?.isPending?.(),
  );

  constructor(card: Card) {
    this.#card = card;
  }

  /** The key of the task that the card shows, if it shows one at a time. */
  get focus(): string | undefined {
    return this.#judge.value?.focus?.();
  }

  statusOf(key: string | undefined): TaskStatus | undefined {
    return this.all.value.find((status) => status.key === key);
  }

  /** Gives the card its tasks. A card only has one kind. */
  judgeWith(judge: TaskJudge): void {
    const { source, draft, runs, store } = this.#card;
    this.#judge.value = judge;
    this.#judged.value = { all: judge.keys.map((key) => ({ key, state: 'trying', sentence: '' })) };
    effect(() => {
      const isEdited = judge.hasStarted?.() ?? draft.text.value !== source.original;
      // A command counts too, because some exercises are solved in the terminal.
      if (isEdited || runs.result.value?.wasAskedFor || store.answer.value) this.#hasStarted.value = true;
    });
    effect(() => {
      const [code, last] = [draft.text.value, runs.result.value];
      // A result from an earlier visit has no run to judge.
      const result = isCurrent(last, code) && last?.run !== undefined ? last : undefined;
      if (draft.origin.value.waitsForRun || wasNotRun(result)) return;
      const judged = judge.judge(result);
      // An unfinished run earns nothing, however far it got. Its judge may only word the error.
      const isTrusted = !result?.isUnfinished || judged?.every(({ state }) => state === 'has an error');
      const all = (isTrusted && judged) || describeFailure(judge.keys, result);
      if (all) untracked(() => this.#record(judge, code, all));
    });
  }

  #record(judge: TaskJudge, code: string, all: readonly TaskStatus[]): void {
    const { step, draft } = this.#card;
    this.#judged.value = { code, all };
    if (isForeign(draft.origin.peek())) return;
    const { saveMark = (key) => noteSolved(key, step) } = judge;
    for (const { key, state } of all) if (state === 'done') saveMark(key, code);
  }
}

/** Leaves out the error's line, so that a class can group the participants who made the same mistake. */
function describeFailure(
  keys: readonly string[],
  result: CardResultData | undefined,
): TaskStatus[] | undefined {
  const outcome = result && outcomeOf(result);
  if (outcome?.kind === 'failed')
    return keys.map((key) => ({ key, state: 'has an error', sentence: `Error: ${outcome.error.message}` }));
  return result?.isUnfinished
    ? keys.map((key) => ({ key, state: 'trying', sentence: UNFINISHED }))
    : undefined;
}
