/** The run of all of the reader's files and commands, and how it compares with the book's. */
import { computed, effect, type ReadonlySignal, signal } from '@preact/signals';
import type { ChapterLog } from '../../../compact/chapters/chapter-log.ts';
import type { ChapterFile } from '../../../explain/chapters/chapters.ts';
import type { Baseline } from '../../../explain/chapters/edits/comparison.ts';
import { type ChapterFiles, editedFiles } from '../../../explain/chapters/files.ts';
import { withSpellingHint } from '../../../explain/chapters/misspelling.ts';
import { scanner } from '../../widgets/cell/load-scanner.ts';
import { followLog } from '../../widgets/cluster/shown-log.ts';
import { computeInBackground, runFiles, TYPING_REST_MS } from './background-runs.ts';
import { watchBrokenFile } from './broken-file.tsx';
import type { ChapterCard } from './chapter-card.ts';
import type { PageModel } from './page-model.ts';
import type { CardResult } from './page-state.ts';
import type { PicturedRun } from './pictured-run.ts';

export const loadExplainer = () => import('./explain-edits.ts');

export class CardRun {
  readonly own: ReadonlySignal<PicturedRun>;
  /** The file from an earlier chapter that breaks this one. */
  readonly brokenFile: ReadonlySignal<ChapterFile | undefined>;
  /** Whether we're still finding out why the latest edit has changed nothing. */
  readonly isProbing: ReadonlySignal<boolean>;
  readonly result: ReadonlySignal<CardResult>;

  constructor(card: ChapterCard, model: PageModel) {
    const [{ cell, chapter, bookFiles }, built] = [card, model.book];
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

    const hasTyped = computed(() => this.own.value.log.commands.length > chapter.commands.length);
    /** Undefined while it's loading or isn't needed, and false if it has failed to load. */
    const explainer = signal<Awaited<ReturnType<typeof loadExplainer>> | false | undefined>(undefined);
    effect(() => {
      if (!explainer.peek() && (card.edited.value.length > 0 || hasTyped.value))
        void cell.load('the captions', loadExplainer).then((module) => (explainer.value = module ?? false));
    });

    // The baseline is false if its files don't run together.
    const baseline = computeInBackground<{ files: ChapterFiles; commands: string[] }, Baseline | false>(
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
      const [{ log, files = {}, before }, book] = [this.own.value, baseline.value];
      if (!explainer.value || !book || linesOf(book.log) !== linesOf(log)) return undefined;
      const [file, ...others] = editedFiles(files, book.files);
      // The card's run lags behind the text, so for a moment it may have other edits than the baseline expects.
      if (!file || (changedFile.value && (file !== changedFile.value || others.length > 0))) return undefined;
      return explainer.value.compareRuns(file, { log, files }, book, before);
    });
    const edit = computed(() => (changedFile.value ? comparison.value : undefined));
    const isComparing = (): boolean => {
      if (this.own.value.isOld || explainer.value === false) return false;
      const awaitsBaseline = changedFile.value !== undefined && baseline.value !== false && !edit.value;
      return awaitsBaseline || (hasTyped.value && !explainer.value);
    };
    const differingFile = computed(() => {
      const { file, differences = [], hasSameEvents = true } = comparison.value ?? {};
      if (hasSameEvents) return undefined;
      // Before an edit, several earlier files may differ from the book's. Name the one that caused an event.
      const causes = changedFile.value ? [] : differences.map(({ cause }) => cause.entry.row.file);
      return this.own.value.edited.find((each) => causes.includes(each)) ?? file;
    });
    const followsCommand = model.select((state) => state.followsCommand);
    const probeInput = computed(() => {
      const { file, now, hasNews } = edit.value ?? {};
      return (
        !!now &&
        !hasNews &&
        !now.log.bug &&
        !followsCommand.value &&
        JSON.stringify([file, now.files, linesOf(now.log)])
      );
    });
    const probe = computeInBackground(
      () => probeInput.value,
      async (input) => {
        const [module, probed, typed] = [explainer.peek(), edit.peek(), card.typedIn(cell.text.peek())];
        await new Promise((resolve) => setTimeout(resolve, TYPING_REST_MS));
        const isCurrent = (): boolean => probeInput.peek() === input;
        const run = async (files: ChapterFiles, commands: readonly string[]) =>
          isCurrent() ? runFiles(card, built, files, [...typed, ...commands]) : undefined;
        const result = module && probed ? await module.probeEdit(probed, run) : undefined;
        return { result: isCurrent() ? result : undefined };
      },
    );
    this.isProbing = computed(() => probeInput.value !== false && !probe.value);
    this.result = computed(() => {
      const [own, compared, explain] = [this.own.value, edit.value, explainer.value || undefined];
      return {
        own,
        changedFile: changedFile.value,
        baseline: baseline.value || undefined,
        isComparing: isComparing(),
        edit: compared,
        differingFile: differingFile.value,
        differing: compared && explain?.findDifferingRows(own.log, compared.book.log, compared.differences),
        editView: compared && explain?.viewEdit(chapter, compared, probe.value?.result),
        commandView: hasTyped.value ? explain?.viewCommand(chapter, own.log, compared) : undefined,
      };
    });
  }
}

const linesOf = ({ commands }: ChapterLog): string => commands.map(({ line }) => line).join('\n');
