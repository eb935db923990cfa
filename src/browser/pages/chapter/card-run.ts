/** The run of all of the reader's files and commands, and how it compares with the book's. */
import { computed, type ReadonlySignal, signal } from '@preact/signals';
import type { ChapterLog } from '../../../compact/chapters/chapter-log.ts';
import { type CardView, viewCommand, viewEdit, viewProblem } from '../../../explain/chapters/card-view.ts';
import type { ChapterFile } from '../../../explain/chapters/chapters.ts';
import { type Baseline, type Comparison, compareRuns } from '../../../explain/chapters/edits/comparison.ts';
import type { ComparedRun } from '../../../explain/chapters/edits/history.ts';
import { type ChapterFiles, editedFiles } from '../../../explain/chapters/files.ts';
import { withSpellingHint } from '../../../explain/chapters/misspelling.ts';
import { scanner } from '../../widgets/cell/load-scanner.ts';
import { followLog } from '../../widgets/cluster/shown-log.ts';
import { type BuiltLogs, computeInBackground, runFiles, TYPING_REST_MS } from './background-runs.ts';
import { watchBrokenFile } from './broken-file.tsx';
import type { ChapterCard } from './chapter-card.ts';
import type { ShownRun } from './shown-run.ts';

export class CardRun {
  readonly own: ReadonlySignal<ShownRun>;
  /** The file from an earlier chapter that breaks this one. */
  readonly brokenFile: ReadonlySignal<ChapterFile | undefined>;
  /** Whether the reader's last action was a command, and not an edit. */
  readonly followsCommand = signal(false);
  /**
   * The run with the book's version of the last edited file, or before an edit, with all of the book's files.
   * It's false if those files don't run together.
   */
  readonly baseline: ReadonlySignal<Baseline | false | undefined>;
  /** Whether an edit's run or its baseline is still on its way. */
  readonly isComparing: ReadonlySignal<boolean>;
  /** Undefined until the reader edits a file that matters in this chapter, and while a run is pending. */
  readonly edit: ReadonlySignal<Comparison | undefined>;
  /** The edited file because of which the run differs from the baseline, if it does. */
  readonly differingFile: ReadonlySignal<ChapterFile | undefined>;
  /** Whether we're still finding out why the latest edit has changed nothing. */
  readonly isProbing: ReadonlySignal<boolean>;
  readonly view: ReadonlySignal<CardView>;

  constructor(card: ChapterCard, built: BuiltLogs) {
    const { cell, chapter, bookFiles } = card;
    const ownLog = followLog(cell, built.log, (text) => [...chapter.commands, ...card.typedIn(text)]);
    // Only read the files when a log arrives, so that its line numbers refer to them.
    this.own = computed(() => {
      const [run, files, edited] = [ownLog.value, card.files.peek(), card.edited.peek()];
      const log = scanner.peek()?.withAssignmentNote(run.log, files, edited) ?? run.log;
      const error = run.error && withSpellingHint(run.error, files, bookFiles);
      return { ...run, log, error, kind: 'card', files, edited };
    });
    this.brokenFile = watchBrokenFile(card, built, this.own);
    const changedFile = computed(() => card.lastEdited.value ?? this.brokenFile.value);

    this.baseline = computeInBackground<
      { files: ComparedRun['files']; commands: string[] },
      Baseline | false
    >(
      () => {
        if (card.edited.value.length === 0 || cell.origin.value.waitsForRun) return false;
        const file = changedFile.value;
        const files = file ? { ...card.files.value, [file]: bookFiles[file] } : bookFiles;
        return { files, commands: card.typedIn(cell.text.value) };
      },
      async ({ files, commands }, update) => {
        const bookLog =
          editedFiles(files, bookFiles).length > 0 && (await runFiles(card, built, bookFiles, commands));
        const original = bookLog ? { log: bookLog, files: bookFiles } : undefined;
        const log = await runFiles(card, built, files, commands, {
          onNotes: (log) => update({ log, files, original }),
        });
        return log !== undefined && { log, files, original };
      },
    );
    const comparison = computed(() => {
      const [{ log, files = {}, before }, book] = [this.own.value, this.baseline.value];
      if (!book || linesOf(book.log) !== linesOf(log)) return undefined;
      const [file, ...others] = editedFiles(files, book.files);
      // The card's run lags behind the text, so for a moment it may have other edits than the baseline expects.
      if (!file || (changedFile.value && (file !== changedFile.value || others.length > 0))) return undefined;
      return compareRuns(file, { log, files }, book, before);
    });
    this.edit = computed(() => (changedFile.value ? comparison.value : undefined));
    this.isComparing = computed(
      () =>
        changedFile.value !== undefined &&
        this.baseline.value !== false &&
        !this.edit.value &&
        !this.own.value.isOld,
    );
    this.differingFile = computed(() => {
      const { file, differences = [], hasSameEvents = true } = comparison.value ?? {};
      if (hasSameEvents) return undefined;
      // Before an edit, several earlier files may differ from the book's. Name the one that caused an event.
      const causes = changedFile.value ? [] : differences.map(({ cause }) => cause.entry.row.file);
      return this.own.value.edited.find((each) => causes.includes(each)) ?? file;
    });
    const probeInput = computed(() => {
      const { file, now, hasNews } = this.edit.value ?? {};
      return (
        !!now &&
        !hasNews &&
        !now.log.bug &&
        !this.followsCommand.value &&
        JSON.stringify([file, now.files, linesOf(now.log)])
      );
    });
    const probe = computeInBackground(
      () => probeInput.value,
      async (input) => {
        const [edit, typed] = [this.edit.peek(), card.typedIn(cell.text.peek())];
        await new Promise((resolve) => setTimeout(resolve, TYPING_REST_MS));
        const isCurrent = (): boolean => probeInput.peek() === input;
        const module = await import('../../../explain/chapters/edits/probe.ts').catch(() => undefined);
        const run = async (files: ChapterFiles, commands: readonly string[]) =>
          isCurrent() ? runFiles(card, built, files, [...typed, ...commands]) : undefined;
        const result = edit && (await module?.probeEdit(edit, run));
        return { result: isCurrent() ? result : undefined };
      },
    );
    this.isProbing = computed(() => probeInput.value !== false && !probe.value);
    this.view = computed(() => {
      const [{ log }, edit] = [this.own.value, this.edit.value];
      const hasTyped = log.commands.length > chapter.commands.length;
      if (hasTyped && (this.followsCommand.value || !changedFile.value))
        return viewCommand(chapter, log, edit);
      return edit ? viewEdit(chapter, edit, probe.value?.result) : viewProblem(chapter.warmUp, log);
    });
  }
}

const linesOf = ({ commands }: ChapterLog): string => commands.map(({ line }) => line).join('\n');
