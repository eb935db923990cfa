/** Builds a chapter's model without a browser, and gives it the runs that the page would. */
import {
  createPageState,
  type PageAction,
  reduce,
} from '../../../../src/browser/pages/chapter/page-model.ts';
import type { FinishedRuns, PageState, Section } from '../../../../src/browser/pages/chapter/page-state.ts';
import type { ChapterLog } from '../../../../src/compact/chapters/chapter-log.ts';
import { viewCommand } from '../../../../src/explain/chapters/card-view.ts';
import { editedFiles } from '../../../../src/explain/chapters/files.ts';
import { chapterNumbered, readBookFiles, type runEdit } from '../../../explain/chapters/run-edit.ts';

export const SECTIONS = {
  opening: { kind: 'opening' },
  card: { kind: 'card', hasEditor: true },
  experiment: { kind: 'experiment' },
  guess: { kind: 'guess' },
} as const satisfies Record<string, Section>;

/** Each task's praise is its ID. */
export function openPage(number: number, log: ChapterLog, without = log): PageState {
  const chapter = chapterNumbered(number);
  const outcomes = Object.fromEntries(chapter.tasks.map(({ id }) => [id, id]));
  const sections = Object.values(SECTIONS);
  return createPageState({ chapter, files: readBookFiles(number), log, without, outcomes, sections });
}

export const after = (state: PageState, ...actions: PageAction[]): PageState => actions.reduce(reduce, state);

export const scrollTo = (to: Section, distance = 500): PageAction => ({
  type: 'scrolled',
  to,
  distance,
  isUsedBelow: false,
});

export function runsOfEdit({
  log,
  comparison,
  view,
  done,
  failures,
  probe,
}: Awaited<ReturnType<typeof runEdit>>): FinishedRuns {
  const { file, now, book } = comparison;
  const chapter = chapterNumbered(log.fileCount);
  return {
    card: {
      own: { kind: 'card', log, files: now.files, edited: editedFiles(now.files, book.files) },
      changedFile: file,
      baseline: book,
      edit: comparison,
      differingFile: comparison.hasSameEvents ? undefined : file,
      editView: view,
      testRun: probe?.testRun,
      commandView:
        log.commands.length > chapter.commands.length ? viewCommand(chapter, log, comparison) : undefined,
    },
    tasks: { done, marked: done, failures },
  };
}
