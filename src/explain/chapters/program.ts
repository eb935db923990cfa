/** The paths in a chapter's program, and the run with which the chapter opens. */
import type { Program } from '../../runtime/protocol.ts';
import type { ClusterChapter } from './chapters.ts';

export const CHAPTERS_FOLDER = 'content/cells/cluster';
/** The entry that runs the book's commands and the reader's on the files so far. */
export const MAIN_ENTRY = `${CHAPTERS_FOLDER}/main.ts`;
/** The entry that runs the same commands without the chapter's own file. */
export const WITHOUT_ENTRY = `${CHAPTERS_FOLDER}/without.ts`;
/** The entry that only runs the reader's commands, for test runs and experiments. */
export const FRESH_ENTRY = `${CHAPTERS_FOLDER}/fresh.ts`;

/** Turns chapter N's program into one that runs the same commands on files 1 to N-1. */
export function withoutChapterFile({ files }: Program, chapter: ClusterChapter): Program {
  const unused = [MAIN_ENTRY, FRESH_ENTRY, `${CHAPTERS_FOLDER}/${chapter.file}`];
  return {
    files: Object.fromEntries(Object.entries(files).filter(([path]) => !unused.includes(path))),
    entry: WITHOUT_ENTRY,
  };
}
