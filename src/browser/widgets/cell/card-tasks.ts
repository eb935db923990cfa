/**
 * A card's tasks. Each kind of task only judges a result. This file asks it about each result, gives its
 * statuses to the card's state, and saves the marks.
 */
import { computed, effect, type ReadonlySignal, signal, untracked } from '@preact/signals';
import type { TaskStatus } from '../../../explain/task-status.ts';
import type { CardResultData } from '../../state/run/card-result.ts';
import { wasNotRun } from '../../state/run/outcome.ts';
import type { PageStore } from '../../state/run/page-store.ts';
import type { ProgramState } from '../../state/run/program-state.ts';
import type { Draft } from '../../state/saved-work/draft.ts';
import { noteSolved } from '../../state/saved-work/note-progress.ts';
import { isForeign } from '../../state/saved-work/origin.ts';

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
  readonly step: number;
  readonly draft: Draft;
  readonly state: ProgramState;
  readonly store: PageStore;
}

export class CardTasks {
  readonly #card: Card;
  readonly #judge = signal<TaskJudge | undefined>(undefined);
  readonly #hasStarted = signal(false);

  readonly all: ReadonlySignal<readonly TaskStatus[]> = computed(() =>
    this.#card.state.tasks.value.all.map((status) =>
      this.#hasStarted.value || status.state === 'done' || status.state === 'has an error'
        ? status
        : { ...status, state: 'not started' },
    ),
  );
  readonly isPending: ReadonlySignal<boolean> = computed(
    () => this.#card.state.source.isBusy.value || !!this.#judge.value?.isPending?.(),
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
    const { step, draft, state, store } = this.#card;
    const { keys, saveMark = (key) => noteSolved(key, step) } = judge;
    this.#judge.value = judge;
    state.listTasks(keys);
    effect(() => {
      const isEdited = judge.hasStarted?.() ?? draft.text.value !== state.source.original;
      // A command counts too, because some exercises are solved in the terminal.
      if (isEdited || state.output.value?.wasAskedFor || store.answer.value) this.#hasStarted.value = true;
    });
    effect(() => {
      const [code, result, origin] = [draft.text.value, state.current.value, draft.origin.value];
      if (origin.waitsForRun || wasNotRun(result)) return;
      const judged = judge.judge(result);
      untracked(() => {
        for (const key of state.recordTasks(judged)) if (!isForeign(origin)) saveMark(key, code);
      });
    });
  }
}
