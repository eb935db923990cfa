/** Chooses the files for the runs that a chapter's text describes. They're the reader's wherever that's possible. */
import type { ChapterLog } from '../../compact/chapters/chapter-log.ts';
import type { ChapterFile } from './chapters.ts';
import { applyEdits, type ChapterFiles, editedFiles } from './files.ts';
import { cutToGuess, guesses } from './guesses.ts';
import { chapterStops, findStop } from './stops.ts';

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

const formatFiles = (files: readonly string[]): string => `\`${files.join('` and `')}\``;

/**
 * Runs the reader's earlier files with the book's version of the chapter's file. If a passage's event doesn't
 * happen, this finds the file that's the reason, by putting the book's files back one at a time.
 */
export async function runWalk({ file, own, book, run }: Workspace): Promise<TextRun> {
  const earlier = editedFiles(own, book).filter((each) => each !== file);
  const noteOn = (replaced: readonly ChapterFile[]): string =>
    `With your ${formatFiles(replaced)}, the run wouldn’t match the text, so it uses the book’s code instead.`;
  for (const replaced of [[], ...earlier.map((each) => [each])]) {
    const files = { ...own, ...Object.fromEntries([file, ...replaced].map((each) => [each, book[each]])) };
    const log = await run(files);
    if (log && !log.bug && Object.values(chapterStops[file]).every((stop) => findStop(log, stop)))
      return {
        log,
        files,
        edited: editedFiles(files, book),
        note: replaced.length > 0 ? noteOn(replaced) : undefined,
      };
  }
  return { log: await run(book), files: book, edited: [], note: noteOn(earlier) };
}

/** Runs a chapter's guess on a copy of the reader's files. */
export async function runGuess({ file, own, book, run }: Workspace): Promise<TextRun> {
  const guess = guesses[file];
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
