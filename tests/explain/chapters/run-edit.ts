/** Runs an edit of one file, and compares it with the book's version, as a chapter's page does. */
import type { ChapterLog } from '../../../src/compact/chapters/chapter-log.ts';
import { viewEdit } from '../../../src/explain/chapters/card-view.ts';
import {
  type ChapterFile,
  type ClusterChapter,
  clusterChapters,
} from '../../../src/explain/chapters/chapters.ts';
import type { Edit } from '../../../src/explain/chapters/definitions/definition.ts';
import { compareRuns } from '../../../src/explain/chapters/edits/comparison.ts';
import { applyEdits, type ChapterFiles, filesIn } from '../../../src/explain/chapters/files.ts';
import { doesTask } from '../../../src/explain/chapters/tasks.ts';
import { chooseVerdict } from '../../../src/explain/chapters/verdict.ts';
import { readChapterCard } from '../../../src/generator/programs/chapter-card.ts';
import { runChapter } from '../../compact/run-chapter.ts';

export const chapterNumbered = (number: number): ClusterChapter =>
  clusterChapters[number - 1] as ClusterChapter;

export const readBookFiles = (number: number): ChapterFiles =>
  filesIn(readChapterCard(chapterNumbered(number)).original, number);

interface EditOptions {
  /** The default is the chapter's file. */
  readonly file?: ChapterFile;
  readonly commands?: readonly string[];
  /** The edits that the reader has made, and seen the effect of, before these. */
  readonly earlier?: readonly Edit[];
}

/** The book's runs, by chapter and commands. */
const bookLogs: Record<string, ChapterLog> = {};

export async function runEdit(number: number, edits: readonly Edit[], options: EditOptions = {}) {
  const chapter = chapterNumbered(number);
  const { file = chapter.file, commands = [], earlier = [] } = options;
  const run = (each: readonly Edit[]) => runChapter(number, { commands, edits: { [file]: each } });
  const key = JSON.stringify([number, commands]);
  const book = { log: (bookLogs[key] ??= await run([])), files: readBookFiles(number) };
  const log = await run([...earlier, ...edits]);
  const files = { ...book.files, [file]: applyEdits(book.files[file] ?? '', [...earlier, ...edits]) };
  const comparison = compareRuns(
    file,
    { log, files },
    book,
    earlier.length > 0 ? await run(earlier) : undefined,
  );
  const done = chapter.tasks.filter((task) => !task.testCommands && doesTask(task, log)).map(({ id }) => id);
  const verdict = chooseVerdict(chapter, { log, done, comparison });
  return { log, comparison, done, verdict, view: viewEdit(chapter, comparison) };
}
