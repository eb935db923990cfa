/** Chooses the files for the runs that a chapter's text describes. They're the reader's wherever that's possible. */
import type { ChapterLog } from '../../compact/chapters/chapter-log.ts';
import { code, formatList } from '../words.ts';
import { type ChapterFile, chapterOfFile } from './chapters.ts';
import { clusterAt, firstCommands } from './cluster-at.ts';
import { applyEdits, type ChapterFiles, editedFiles } from './files.ts';
import { cutToGuess } from './guesses.ts';
import { findStop } from './stops.ts';

export interface Workspace {
  /** The file that the chapter adds. */
  readonly file: ChapterFile;
  readonly own: ChapterFiles;
  readonly book: ChapterFiles;
  /** Runs the book's commands, and then `commands`. Returns undefined if the files don't run. */
  run(files: ChapterFiles, commands?: readonly string[]): Promise<ChapterLog | undefined>;
}

export interface TextRun {
  readonly log: ChapterLog | undefined;
  readonly files: ChapterFiles;
  /** The files in this run that have the reader's edits. */
  readonly edited: readonly ChapterFile[];
  /** Says which of the reader's files didn't run, and why. Backticks mark code. */
  readonly note?: string | undefined;
}

export const formatFiles = (files: readonly string[]): string => formatList(files.map(code));

/**
 * Runs as many of the reader's files as fit the text. If their run doesn't fit, this finds the file that's the
 * reason, by putting the book's files back one at a time. If no single file is, it puts all of them back.
 */
export async function runFittingFiles(
  { own, book, run }: Workspace,
  fits: (log: ChapterLog | undefined) => boolean,
): Promise<TextRun & { readonly replaced: readonly ChapterFile[] }> {
  const edited = editedFiles(own, book);
  const putBack = (names: readonly ChapterFile[]): ChapterFiles => ({
    ...own,
    ...Object.fromEntries(names.map((name) => [name, book[name]])),
  });
  for (const replaced of [[], ...edited.map((each) => [each])]) {
    const files = putBack(replaced);
    const log = await run(files);
    if (fits(log)) return { log, files, edited: editedFiles(files, book), replaced };
  }
  const files = putBack(edited);
  return { log: await run(files), files, edited: [], replaced: edited };
}

/** Runs the reader's earlier files with the book's version of the chapter's file, for the passages. */
export function runWalk(workspace: Workspace): Promise<TextRun> {
  const { file, own, book } = workspace;
  const stops = Object.values(chapterOfFile(file).stops);
  return runToMatchText(workspace, { ...own, [file]: book[file] }, (log) =>
    stops.every((stop) => findStop(log, stop)),
  );
}

/** Runs the reader's earlier files without the chapter's file. */
export async function runOpening(workspace: Workspace): Promise<TextRun> {
  const { file, own } = workspace;
  const { commandCount, isTrueOf } = chapterOfFile(file).opening;
  const earlier = Object.fromEntries(Object.entries(own).filter(([name]) => name !== file));
  const run = await runToMatchText(workspace, earlier, (log) =>
    isTrueOf(clusterAt(firstCommands(log, commandCount))),
  );
  return { ...run, log: run.log && firstCommands(run.log, commandCount) };
}

async function runToMatchText(
  workspace: Workspace,
  own: ChapterFiles,
  matches: (log: ChapterLog) => boolean,
): Promise<TextRun> {
  const { replaced, ...run } = await runFittingFiles(
    { ...workspace, own },
    (log) => !!log && !log.bug && matches(log),
  );
  const note = `This picture uses the book’s code in place of your ${formatFiles(replaced)}, so that it matches the text. “Try it” runs yours.`;
  return replaced.length > 0 ? { ...run, note } : run;
}

/** Runs a chapter's guess on a copy of the reader's files. */
export async function runGuess({ file, own, book, run }: Workspace): Promise<TextRun> {
  const { guess } = chapterOfFile(file);
  const fits = guess.edits.every(([text]) => own[file]?.split(text).length === 2);
  const chosen: ChapterFiles = fits ? own : { ...own, [file]: book[file] };
  const files = { ...chosen, [file]: applyEdits(chosen[file] ?? '', guess.edits) };
  const log = await run(files, guess.commands);
  return {
    log: log && cutToGuess(log, guess),
    files,
    edited: editedFiles(chosen, book),
    note: fits ? undefined : `This change doesn’t fit your \`${file}\`, so it’s made to the book’s.`,
  };
}
