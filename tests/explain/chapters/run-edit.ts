/** Runs an edit of one file, and compares it with the book's version, as a chapter's page does. */
import type { ChapterLog } from '../../../src/compact/chapters/chapter-log.ts';
import { viewEdit } from '../../../src/explain/chapters/card-view.ts';
import {
  CHAPTER_FILES,
  type ChapterFile,
  type ClusterChapter,
  clusterChapters,
} from '../../../src/explain/chapters/chapters.ts';
import type { Edit } from '../../../src/explain/chapters/definitions/definition.ts';
import { compareRuns } from '../../../src/explain/chapters/edits/comparison.ts';
import type { ComparedRun } from '../../../src/explain/chapters/edits/history.ts';
import { probeEdit } from '../../../src/explain/chapters/edits/probe.ts';
import { applyEdits, type ChapterFiles, editedFiles, filesIn } from '../../../src/explain/chapters/files.ts';
import { doesTask, type TestRun } from '../../../src/explain/chapters/tasks.ts';
import { chooseVerdict } from '../../../src/explain/chapters/verdict.ts';
import { readChapterCard } from '../../../src/generator/programs/chapter-card.ts';
import { runChapter } from '../../compact/run-chapter.ts';
import { runFiles, testFiles } from './run-files.ts';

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
  /** The reader's earlier edits of other files. */
  readonly others?: Partial<Record<ChapterFile, readonly Edit[]>>;
}

/** The runs that several tests share, by chapter, files and commands. */
const logs: Record<string, Promise<ChapterLog>> = {};

export async function runEdit(number: number, edits: readonly Edit[], options: EditOptions = {}) {
  const chapter = chapterNumbered(number);
  const { file = chapter.file, commands = [], earlier = [], others = {} } = options;
  const bookFiles = readBookFiles(number);
  const run = (files: ChapterFiles): Promise<ChapterLog> =>
    (logs[JSON.stringify([number, files, commands])] ??= runChapter(number, {
      commands,
      edits: Object.fromEntries(
        editedFiles(files, bookFiles).map((name) => [name, [[bookFiles[name] ?? '', files[name] ?? '']]]),
      ),
    }));
  const runWith = async (changes: NonNullable<EditOptions['others']>): Promise<ComparedRun> => {
    const files: Partial<Record<ChapterFile, string>> = { ...bookFiles };
    for (const name of CHAPTER_FILES)
      for (const edit of changes[name] ?? []) {
        if (!files[name]?.includes(edit[0])) throw new Error(`${name} doesn't contain ${edit[0]}`);
        files[name] = applyEdits(files[name], [edit]);
      }
    return { files, log: await run(files) };
  };
  const now = await runWith({ ...others, [file]: [...earlier, ...edits] });
  const original = Object.keys(others).length > 0 ? await runWith({}) : undefined;
  const before = earlier.length > 0 ? await runWith({ ...others, [file]: earlier }) : undefined;
  const comparison = compareRuns(file, now, { ...(await runWith(others)), original }, before?.log);
  const { log } = now;
  const probe =
    comparison.hasNews || log.bug ? undefined : await probeEdit(comparison, { run, runFresh: runFiles });
  const failures: Record<string, TestRun | undefined> = {};
  for (const task of log.bug ? [] : chapter.tasks)
    failures[task.id] = await testFiles(task, now.files, bookFiles);
  const done = chapter.tasks
    .filter((task) => !log.bug && !failures[task.id] && doesTask(task, log))
    .map(({ id }) => id);
  const verdict = chooseVerdict(chapter, { log, done, comparison, failures });
  return { log, comparison, done, failures, verdict, probe, view: viewEdit(chapter, comparison, probe) };
}
