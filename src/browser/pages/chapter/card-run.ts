/** The run of all of the reader's files and commands, and how it compares with the book's. */
import { computed, type ReadonlySignal, signal } from '@preact/signals';
import type { ChapterLog } from '../../../compact/chapters/chapter-log.ts';
import { type CardView, viewCommand, viewEdit, viewProblem } from '../../../explain/chapters/card-view.ts';
import type { ChapterFile } from '../../../explain/chapters/chapters.ts';
import { type Comparison, compareRuns } from '../../../explain/chapters/edits/comparison.ts';
import type { ComparedRun } from '../../../explain/chapters/edits/history.ts';
import { editedFiles } from '../../../explain/chapters/files.ts';
import { scanner } from '../../widgets/cell/load-scanner.ts';
import { followLog } from '../../widgets/cluster/shown-log.ts';
import { type BuiltLogs, computeInBackground, runFiles } from './background-runs.ts';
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
  readonly baseline: ReadonlySignal<ComparedRun | false | undefined>;
  /** Whether an edit's run or its baseline is still on its way. */
  readonly isComparing: ReadonlySignal<boolean>;
  /** Undefined until the reader edits a file that matters in this chapter, and while a run is pending. */
  readonly edit: ReadonlySignal<Comparison | undefined>;
  /** The edited file because of which the run differs from the baseline, if it does. */
  readonly differingFile: ReadonlySignal<ChapterFile | undefined>;
  readonly view: ReadonlySignal<CardView>;

  constructor(card: ChapterCard, built: BuiltLogs) {
    const { cell, chapter, bookFiles } = card;
    const ownLog = followLog(cell, built.log, (text) => [...chapter.commands, ...card.typedIn(text)]);
    // Only read the files when a log arrives, so that its line numbers refer to them.
    this.own = computed(() => {
      const [run, files, edited] = [ownLog.value, card.files.peek(), card.edited.peek()];
      const log = scanner.peek()?.withAssignmentNote(run.log, files, edited) ?? run.log;
      return { ...run, log, kind: 'card', files, edited };
    });
    this.brokenFile = watchBrokenFile(card, built, this.own);
    const changedFile = computed(() => card.lastEdited.value ?? this.brokenFile.value);

    this.baseline = computeInBackground<
      { files: ComparedRun['files']; commands: string[] },
      ComparedRun | false
    >(
      () => {
        if (card.edited.value.length === 0 || cell.origin.value.waitsForRun) return false;
        const file = changedFile.value;
        const files = file ? { ...card.files.value, [file]: bookFiles[file] } : bookFiles;
        return { files, commands: card.typedIn(cell.text.value) };
      },
      async ({ files, commands }, update) => {
        const log = await runFiles(card, built, files, commands, {
          onNotes: (log) => update({ log, files }),
        });
        return log !== undefined && { log, files };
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
    this.view = computed(() => {
      const [{ log }, edit] = [this.own.value, this.edit.value];
      const hasTyped = log.commands.length > chapter.commands.length;
      if (hasTyped && (this.followsCommand.value || !changedFile.value))
        return viewCommand(chapter, log, edit);
      return edit ? viewEdit(chapter, edit) : viewProblem(chapter.warmUp, log);
    });
  }
}

const linesOf = ({ commands }: ChapterLog): string => commands.map(({ line }) => line).join('\n');
