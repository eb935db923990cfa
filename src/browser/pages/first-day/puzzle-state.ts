/** Judges the card's runs for one puzzle, and applies the book's repairs for the puzzles before it. */

import { computed, effect, signal } from '@preact/signals';
import { findReason, type Reason } from '../../../explain/first-day/faults.ts';
import { readOpeningCommands } from '../../../explain/first-day/opening-commands.ts';
import { type Progress, readProgress } from '../../../explain/first-day/progress.ts';
import { type Puzzle, puzzleKey, puzzles, puzzleTaskId } from '../../../explain/first-day/puzzles.ts';
import type { TaskStatus } from '../../../explain/task-status.ts';
import { BOOK_RUN_TIMEOUT_MS } from '../../../runtime/protocol.ts';
import { load } from '../../base/loading/load.ts';
import { throwIfNotRun, wasNotRun } from '../../state/run/outcome.ts';
import { type Consent, longerMsOf, type PageRun } from '../../state/run/run.ts';
import { savedOrigin } from '../../state/saved-work/file-origins.ts';
import { noteSolved } from '../../state/saved-work/note-progress.ts';
import { isForeign } from '../../state/saved-work/origin.ts';
import { type PageWork, pageWork } from '../../state/saved-work/page-work.ts';
import { loadPassedRevision, savePassedText } from '../../state/saved-work/passed-texts.ts';
import { pageProgress } from '../../state/saved-work/progress.ts';
import { noteUsedSolution } from '../../state/saved-work/used-solutions.ts';
import type { TerminalLog } from '../../state/terminal/log.ts';
import type { Cell } from '../../widgets/cell/cell.ts';
import { buildCardProgram } from '../../widgets/cell/source.ts';

/** Whether the reader's files had an earlier fault when the page opened. The two states can take turns. */
type Arrival = 'behind' | 'caught up';

/** The replacements that go back to earlier files, or to the book's, instead of bringing an answer. */
const FRESH_STARTS: readonly (string | undefined)[] = ['reset', 'restore', 'repairs'];

/** Says why a run doesn't solve the puzzle at `index`. Returns undefined if that puzzle's own fault is the reason. */
export function describeSetback(progress: Progress, index: number): string | undefined {
  if (progress.passed > index) return undefined;
  if (progress.mistake) return 'A mistake in your files is in the way.';
  if (progress.nearMiss) return `Not quite. ${progress.nearMiss}`;
  if (progress.passed === index) return undefined;
  return `intranet is stuck before this puzzle, on the way to “${puzzles[progress.passed]?.station}.”`;
}

export class PuzzleState {
  readonly cell: Cell;
  readonly index: number;
  readonly puzzle: Puzzle;
  /** The run that the card shows, and its progress, unless that run was cut short. */
  readonly #judged = computed(() => {
    const run = this.cell.state.resultRun.value;
    // A timeout may be a busy computer's fault, so it isn't a mistake in the reader's files.
    const hasEnded = run?.status === 'done' || (run?.status === 'failed' && !longerMsOf(run));
    return hasEnded && !wasNotRun(run) ? { run, progress: readProgress(run) } : undefined;
  });
  /** Undefined next to other files that aren't about to run, such as a link's, where the verdict would mislead. */
  readonly progress = computed(() => {
    const [{ state, origin }, { run, progress } = {}] = [this.cell, this.#judged.value];
    return state.isOutdated(run?.cell?.code) || origin.value.waitsForRun ? undefined : progress;
  });
  readonly isSolved = computed(() => (this.progress.value?.passed ?? 0) > this.index);
  /** The first run for each reason that has stopped intranet at this puzzle, in the order that the reader met them. */
  readonly stuckRuns = new Map<Reason, PageRun>();
  /** The run that `progress` is about, without the terminal's commands, if it gets as far as this puzzle. */
  readonly drawnRun = computed(() => {
    const { passed = -1, mistake } = this.progress.value ?? {};
    return passed > this.index || (passed === this.index && !mistake) ? this.#judged.value?.run : undefined;
  });
  readonly arrival = signal<Arrival | undefined>(undefined);
  /** Whether the files that the reader started from were already past this puzzle. Typing doesn't change that. */
  readonly wasGivenRepair = signal(false);
  readonly isRepairing = signal(false);
  /** The text that Reset restores: the reader's own files when they reached this puzzle, or else the book's. */
  readonly start = signal('');
  /** Resolves when the draft and `start` have loaded. */
  readonly opened: Promise<void>;
  readonly #bookStart: string;
  /** The files that the reader started from: when the page opened, or after Reset, Restore, Undo or the repairs. */
  #givenText: string | undefined;
  #hasArrived = false;
  #hasOwnStart = false;

  constructor(cell: Cell, index: number, bookStart: string) {
    this.cell = cell;
    this.index = index;
    this.puzzle = puzzles[index] as Puzzle;
    this.start.value = this.#bookStart = bookStart;
    this.opened = cell.whenOpen().then(() => this.#loadStart(pageWork()));
    effect(() => {
      if (cell.draft.isOpening.value) return;
      const { reason, replacement } = cell.draft.history.value.at(-1) ?? {};
      const isFreshStart = reason === 'undone' || FRESH_STARTS.includes(replacement);
      if (isFreshStart || !cell.runs.wasUsedByReader)
        this.#givenText = cell.draft.savedText ?? cell.source.original;
    });
    this.#judged.subscribe((judged) => judged && this.#noteRun(judged.run, judged.progress));
    cell.tasks.judgeWith({
      keys: [puzzleKey(this.puzzle)],
      judge: (result) => result && this.#status(),
      hasStarted: () => cell.text.value !== this.start.value && cell.runs.wasUsedByReader,
      saveMark: (key, text) => this.#wasSkipped(key, text) || noteSolved(key, 0),
    });
  }

  get #startKey(): string {
    return `the start of ${puzzleTaskId(this.puzzle)}`;
  }

  async #loadStart(work: PageWork): Promise<void> {
    const saved = await loadPassedRevision(work, this.#startKey);
    if (!saved || this.#hasOwnStart) return;
    this.cell.draft.rememberOrigin(saved.text, savedOrigin(saved));
    this.start.value = saved.text;
  }

  #noteRun(run: PageRun, progress: Progress): void {
    const { cell, index } = this;
    const reason = progress.passed === index && findReason(index, run);
    if (reason && !this.stuckRuns.has(reason)) this.stuckRuns.set(reason, run);
    const { passed, nearMiss, mistake } = progress;
    const arrival = this.arrival.peek();
    const isFirst = !this.#hasArrived;
    this.#hasArrived = true;
    if (passed < index && (isFirst || (arrival === 'caught up' && !mistake && !nearMiss)))
      this.arrival.value = 'behind';
    else if (passed >= index && arrival === 'behind') this.arrival.value = 'caught up';
    const { code = '' } = run.cell ?? {};
    if (code === this.#givenText) this.wasGivenRepair.value = passed > index;
    const origin = cell.draft.originOf(code);
    if (isForeign(origin) || this.wasGivenRepair.peek()) return;
    if (passed !== index || nearMiss || mistake || this.#hasOwnStart) return;
    this.#hasOwnStart = true;
    if (code !== this.start.peek()) void savePassedText(pageWork(), this.#startKey, code, origin);
    this.start.value = code;
  }

  #status(): TaskStatus[] | undefined {
    const progress = this.progress.value;
    if (!progress) return undefined;
    const key = puzzleKey(this.puzzle);
    const { passed, mistake, nearMiss, isHalfway, symptom } = progress;
    if (passed > this.index) return [{ key, state: 'done', sentence: 'Solved.' }];
    if (mistake) return [{ key, state: 'has an error', sentence: mistake }];
    const sentence = describeSetback(progress, this.index) ?? `kubectl says: ${symptom}`;
    return [
      { key, state: passed === this.index && (nearMiss || isHalfway) ? 'near miss' : 'trying', sentence },
    ];
  }

  /** Whether the book or an instructor repaired this fault on another page. That earns no mark. */
  #wasSkipped(key: string, text: string): boolean {
    const wasGiven = text === this.#givenText || this.wasGivenRepair.peek();
    return wasGiven && pageProgress().usedSolutions.peek().includes(key);
  }

  /** Makes the terminal open with the first commands of the card's run, and follow that run as it changes. */
  showPreview(log: TerminalLog): void {
    const { shown } = this.cell.state;
    computed(() => shown.value?.id).subscribe(() =>
      log.showPreview(readOpeningCommands(shown.peek() ?? { events: [], untraced: [] })),
    );
  }

  /** Runs other files than the card's. Rejects if we couldn't. */
  async runAside(text: string, origin: Consent): Promise<PageRun> {
    const { source, store } = this.cell;
    const program = buildCardProgram(source, text);
    const run = await store.runner.run({ program, purpose: 'test', origin, timeoutMs: BOOK_RUN_TIMEOUT_MS });
    throwIfNotRun(run);
    return run;
  }

  /** Repairs the earlier puzzles, keeps the reader's other edits, and runs the card. */
  async catchUp(): Promise<void> {
    const { cell, index } = this;
    const [before, { original }] = [cell.text.peek(), cell.source];
    this.isRepairing.value = true;
    const skipped = puzzles.slice(this.progress.peek()?.passed, index);
    const judge = async (text: string): Promise<Progress> =>
      readProgress(await this.runAside(text, cell.origin.peek()));
    const { withBookRepairs } = await load(
      'the repairs',
      () => import('../../../explain/first-day/repairs.ts'),
    );
    const repaired =
      before === original
        ? this.#bookStart
        : await withBookRepairs(before, { original, count: index, judge }).catch(console.warn);
    // Don't overwrite what the reader has typed in the meantime.
    if (repaired !== undefined && cell.text.peek() === before) {
      for (const each of skipped) noteUsedSolution(puzzleKey(each));
      cell.replace('repairs', repaired);
      await cell.run({ purpose: 'page' });
    }
    this.isRepairing.value = false;
  }
}
