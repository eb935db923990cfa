/** Finds the file from an earlier chapter that keeps the reader from doing this chapter's warm-up. */
import { type ChapterFile, chapterOfFile } from './chapters.ts';
import { applyEdits, editedFiles } from './files.ts';
import { doesTask } from './tasks.ts';
import type { Workspace } from './text-runs.ts';

/**
 * Runs the book's answer on the reader's earlier files, and returns the first file with which it fails. That
 * file needn't throw an error: a `validate` that rejects every Pod is broken, too.
 */
export async function findBrokenFile({ file, own, book, run }: Workspace): Promise<ChapterFile | undefined> {
  const { warmUp } = chapterOfFile(file);
  const solved = { ...book, [file]: applyEdits(book[file] ?? '', warmUp.edits) };
  const suspects = editedFiles(own, book).filter((each) => each !== file);
  let broken: ChapterFile | undefined;
  // Put the book's files back from the last to the first, so that working files only take one run.
  for (;;) {
    const files = { ...solved, ...Object.fromEntries(suspects.map((each) => [each, own[each]])) };
    const log = await run(files, warmUp.typed);
    if (log && doesTask(warmUp, log)) return broken;
    broken = suspects.pop();
    // If even the book's files fail, as they can on a very busy computer, the runs prove nothing.
    if (!broken) return undefined;
  }
}
