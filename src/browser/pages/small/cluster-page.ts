/**
 * Implements the actions on the "Your cluster" page other than editing, such as typing commands and checking
 * challenges.
 */

import { computed, type ReadonlySignal, signal } from '@preact/signals';
import { type Challenge, challenges } from '../../../../content/cells/small/challenges/texts.ts';
import type { StoreLog } from '../../../compact/driver/store-log.ts';
import { challengeKey } from '../../../explain/course.ts';
import { load } from '../../base/loading/load.ts';
import { isForeign } from '../../state/saved-work/origin.ts';
import { pageProgress } from '../../state/saved-work/progress.ts';
import { noteUsedSolution } from '../../state/saved-work/used-solutions.ts';
import type { Cell } from '../../widgets/cell/cell.ts';
import { COMMANDS_FILE, commandsIn } from '../../widgets/cluster/commands-text.ts';
import { readFinishedLog } from '../../widgets/cluster/log-or-error.ts';
import { followLog, type ShownLog } from '../../widgets/cluster/shown-log.ts';
import { showSide } from '../workbench/sides.ts';
import type { ChallengeSheetState } from './challenge-sheet.tsx';
import type { ChallengeActions } from './challenges.tsx';
import type { ClusterCard } from './cluster-card.ts';
import { FIRST_COMMAND, tabsIn } from './cluster-text.ts';
import { readChallengeVerdict } from './messages.ts';
import type { ClusterActions } from './running-cluster.tsx';

export class ClusterPage implements ClusterActions, ChallengeActions {
  readonly shown: ReadonlySignal<ShownLog>;
  readonly sheet = signal<ChallengeSheetState | undefined>(undefined);
  readonly solved = computed(() =>
    challenges.filter(({ id }) => challengeKey(id) in pageProgress().marker.value.solved),
  );
  /** The challenges whose last check failed. One that was solved earlier keeps its check mark. */
  readonly failing = signal<readonly Challenge[]>([]);
  readonly #card: ClusterCard;
  readonly #cell: Cell;

  /** @param built The log of the book's unedited cluster, generated at build time. */
  constructor(card: ClusterCard, built: StoreLog) {
    const { cell } = card;
    this.#card = card;
    this.#cell = cell;
    const shown = followLog(cell, built, commandsIn);
    this.shown = computed(() => ({ ...shown.value, log: this.#markEditedColumns(shown.value.log) }));
    cell.state.result.subscribe((result) => {
      if (result?.wasAskedFor) this.backToCommands();
    });
    shown.subscribe(({ error }) => {
      const sheet = this.sheet.peek();
      // Close an outdated check's overlay, so that it doesn't hide a new error.
      if (error && sheet?.kind === 'check' && sheet.text !== cell.text.peek()) this.backToCommands();
    });
    cell.origin.subscribe(({ waitsForRun }) => {
      if (!waitsForRun) return;
      this.backToCommands();
      showSide('code');
    });
  }

  /** Relabels and highlights the log's column for each component whose tab differs from the book's. */
  #markEditedColumns(log: StoreLog): StoreLog {
    const [tabs, book] = [tabsIn(this.#cell.text.peek()), tabsIn(this.#cell.source.original)];
    const your = isForeign(this.#cell.origin.peek()) ? '' : 'your ';
    const columns = log.columns.map(({ file = '', title, tone }) =>
      tabs[file] === book[file]
        ? { title, tone }
        : { title: file === 'custom.ts' ? file : your + title, tone: 'reader' },
    );
    return { ...log, columns };
  }

  readonly type = (lines: readonly string[]): void => {
    this.backToCommands();
    showSide('result');
    void this.#card.changeCommands((old) => [...old, ...lines]);
  };

  readonly remove = (index: number): void => {
    // The log may still show a command that the last click has removed.
    const line = this.shown.peek().log.commands[index]?.line;
    void this.#card.changeCommands((old) => (old[index] === line ? old.toSpliced(index, 1) : old));
  };

  startOver(lines: readonly string[] = []): void {
    this.backToCommands();
    showSide('result');
    void this.#card.changeCommands(() => [FIRST_COMMAND, ...lines]);
  }

  /** Whether the last change replaced or removed commands. */
  get canUndo(): boolean {
    const { files, isEditedSince } = this.#cell.draft.replacement ?? {};
    return `${files}` === COMMANDS_FILE && !isEditedSince;
  }

  undo(): void {
    this.#cell.undo();
  }

  readonly goToLine = (line: number, column: number, file?: string): void => {
    showSide('code');
    void this.#cell.editors.open(line, column, file);
  };

  run(timeoutMs?: number): void {
    void this.#cell.run({ timeoutMs });
  }

  backToCommands(): void {
    this.sheet.value = undefined;
  }

  showSolution(challenge: Challenge): void {
    noteUsedSolution(challengeKey(challenge.id));
    this.sheet.value = {
      kind: 'solution',
      challenge,
      bookText: this.#card.sources.book[challenge.solutionFile] ?? '',
    };
    showSide('result');
  }

  async showEnding(challenge: Challenge): Promise<void> {
    const Ending = await this.#loadEnding();
    this.sheet.value = { kind: 'ending', challenge, Ending };
    showSide('result');
  }

  async #loadEnding(): Promise<ChallengeSheetState['Ending']> {
    return (await load('the ending', () => import('./ending.tsx'))).Ending;
  }

  get #isAllSolved(): boolean {
    return this.solved.value.length === challenges.length;
  }

  check(challenge: Challenge): void {
    const { checking } = this.#card;
    checking.value++;
    void this.#check(challenge).finally(() => checking.value--);
  }

  async #check(challenge: Challenge): Promise<void> {
    const cell = this.#cell;
    const [programs] = await Promise.all([load('the check', () => import('./programs.ts')), cell.whenOpen()]);
    const [text, origin, task] = [cell.text.peek(), cell.origin.peek(), challengeKey(challenge.id)];
    if (origin.waitsForRun) return;
    const pending = { kind: 'check', challenge, text } as const;
    this.sheet.value = pending;
    showSide('result');
    const program = programs.buildChallengeProgram(text, challenge.id);
    const { log, error } = readFinishedLog(await cell.store.runner.run({ program, purpose: 'test', origin }));
    const { isSolved, words } = readChallengeVerdict({ log, error });
    const wasAllSolved = this.#isAllSolved;
    if (!error?.failure) {
      const state = isSolved ? 'done' : error ? 'has an error' : 'near miss';
      this.#card.checked.value = { text, key: task, state, sentence: words };
      this.failing.value = challenges.filter((each) =>
        each === challenge ? !isSolved : this.failing.peek().includes(each),
      );
    }
    const Ending = this.#isAllSolved && !wasAllSolved ? await this.#loadEnding() : undefined;
    if (this.sheet.peek() === pending)
      this.sheet.value = { ...pending, Ending, outcome: { log: log && this.#markEditedColumns(log), error } };
  }
}
