/** The run of all of the reader's files and commands, and how it compares with the book's. */

import { computed, type ReadonlySignal } from '@preact/signals';
import type { ChapterLog } from '../../../compact/chapters/chapter-log.ts';
import type { ChapterFile } from '../../../explain/chapters/chapters.ts';
import type { Baseline } from '../../../explain/chapters/edits/comparison.ts';
import { type ChapterFiles, editedFiles, filesIn } from '../../../explain/chapters/files.ts';
import { load } from '../../base/loading/load.ts';
import { scanner } from '../../widgets/cell/load-scanner.ts';
import { followLog } from '../../widgets/cluster/shown-log.ts';
import type { WantRuns } from './background-runs.ts';
import { watchBrokenFile } from './broken-file.tsx';
import type { ChapterCard } from './chapter-card.ts';
import { watchFullResult } from './full-result.ts';
import type { PageModel } from './page-model.ts';
import { type CardResult, hasNewEvents } from './page-state.ts';
import type { PicturedRun } from './pictured-run.ts';

export const loadExplainer = () => import('./explain-edits.ts');

export class CardRun {
  readonly own: ReadonlySignal<PicturedRun>;
  /** The file from an earlier chapter that breaks this one. */
  readonly brokenFile: ReadonlySignal<ChapterFile | undefined>;
  /** Whether we're still finding out why the latest edit has changed nothing. */
  readonly isProbing: ReadonlySignal<boolean>;
  readonly result: ReadonlySignal<CardResult>;

  constructor(card: ChapterCard, model: PageModel, want: WantRuns) {
    const [{ cell, chapter, bookFiles }, built] = [card, model.book];
    const ownLog = followLog(cell, built.log, (text) => [...chapter.commands, ...card.typedIn(text)]);
    const hasTyped = computed(() => ownLog.value.log.commands.length > chapter.commands.length);
    const explainerSlot = want(
      'picture',
      () => card.edited.value.length > 0 || hasTyped.value,
      async () => load('the captions', loadExplainer),
    );
    const explainer = explainerSlot.lastResult;

    this.own = computed(() => {
      const run = ownLog.value;
      const files = filesIn(run.code ?? cell.text.peek(), chapter.number);
      const edited = editedFiles(files, bookFiles);
      const log = scanner.peek()?.withAssignmentNote(run.log, files, edited) ?? run.log;
      const error =
        run.error && (explainer.value?.withSpellingHint(run.error, files, bookFiles) ?? run.error);
      return { ...run, log, error, kind: 'card', files, edited };
    });
    this.brokenFile = watchBrokenFile(card, this.own, want);
    const changedFile = computed(() => card.lastEdited.value ?? this.brokenFile.value);

    // The baseline is false if its files don't run together.
    const { result: baseline, failure } = want<{ files: ChapterFiles; commands: string[] }, Baseline | false>(
      'picture',
      () => {
        if (card.edited.value.length === 0 || cell.origin.value.waitsForRun) return false;
        const file = changedFile.value;
        const files = file ? { ...card.files.value, [file]: bookFiles[file] } : bookFiles;
        return { files, commands: card.typedIn(cell.text.value) };
      },
      async ({ files, commands }, { run }) => {
        const bookLog = editedFiles(files, bookFiles).length > 0 && (await run(bookFiles, commands));
        const original = bookLog ? { log: bookLog, files: bookFiles } : undefined;
        const log = await run(files, commands);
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
      if (this.own.value.isOld || explainerSlot.failure.value || failure.value) return false;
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
    const followsCommand = model.select(hasNewEvents);
    const probe = want(
      'extra',
      () => {
        const { file, now, hasNews } = edit.value ?? {};
        return (
          !!now && !hasNews && !now.log.bug && !followsCommand.value && [file, now.files, linesOf(now.log)]
        );
      },
      async (_, { run, runFresh }) => {
        const [probed, typed] = [edit.peek(), card.typedIn(cell.text.peek())];
        return probed && explainer.peek()?.probeEdit(probed, { run: (files) => run(files, typed), runFresh });
      },
    );
    this.isProbing = probe.isPending;
    const full = watchFullResult(card, this.own);
    this.result = computed(() => {
      const [own, compared, explain] = [this.own.value, edit.value, explainer.value];
      return {
        own,
        full: full.value,
        brokenFile: this.brokenFile.value,
        changedFile: changedFile.value,
        baseline: baseline.value || undefined,
        isComparing: isComparing(),
        edit: compared,
        differingFile: differingFile.value,
        differing: compared && explain?.findDifferingRows(own.log, compared.book.log, compared.differences),
        editView: compared && explain?.viewEdit(chapter, compared, probe.result.value),
        testRun: probe.result.value?.testRun,
        commandView: hasTyped.value ? explain?.viewCommand(chapter, own.log, compared) : undefined,
      };
    });
  }
}

const linesOf = ({ commands }: ChapterLog): string => commands.map(({ line }) => line).join('\n');
