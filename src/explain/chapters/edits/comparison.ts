import type { ChapterLog } from '../../../compact/chapters/chapter-log.ts';
import type { Note } from '../../../compact/driver/store-log.ts';
import { type ChapterFile, clusterChapters } from '../chapters.ts';
import type { TestRun } from '../tasks.ts';
import { type Difference, findDifferences, haveSameEvents, identify } from './differences.ts';
import type { ComparedRun } from './history.ts';

/** What one file's edits have done to a run. */
export interface Comparison {
  readonly file: ChapterFile;
  readonly now: ComparedRun;
  /** The same commands and files, but with the book's version of `file`. */
  readonly book: ComparedRun;
  /** The same commands with all of the book's files. It's missing if it has the same events as `book`. */
  readonly original: ComparedRun | undefined;
  /** Those that the latest edit has brought about come first, and then the most important. */
  readonly differences: readonly Difference[];
  /** Whether the latest edit has changed any event. */
  readonly hasNews: boolean;
  readonly hasSameEvents: boolean;
  /** A note that the book's run lacks: the one on the reader's latest command that has one, or else the first. */
  readonly note: Note | undefined;
}

/** What probe.ts has found out about an edit that has changed nothing. */
export interface Probe {
  /** Whether any of the reader's new statements has run. */
  readonly hasRun: boolean;
  /** The first new statement that never ran. */
  readonly unreached: string | undefined;
  /** A Pod that the edit would affect, if the reader's other files didn't prevent it. */
  readonly hiddenPod?: string;
  /** A run in which the edit makes a difference. */
  readonly testRun?: TestRun;
}

export interface Baseline extends ComparedRun {
  /** The run with all of the book's files, if the reader has edited others, too. */
  readonly original?: ComparedRun | undefined;
}

/** @param before the run before the latest edit, whose differences the reader has already seen */
export function compareRuns(
  file: ChapterFile,
  now: ComparedRun,
  { original, ...book }: Baseline,
  before?: ChapterLog,
): Comparison {
  const seen = new Set(before && findDifferences({ ...now, log: before }, book).map(identify));
  const isSeen = (difference: Difference): number => Number(seen.has(identify(difference)));
  const bookNotes = book.log.commands.map(({ note }) => note?.words);
  const notes = now.log.commands.map(({ note }) =>
    note && !note.needsPlayground && !bookNotes.includes(note.words) ? note : undefined,
  );
  const typedNotes = notes.slice(clusterChapters[now.log.fileCount - 1]?.commands.length);
  const hasSameEvents = haveSameEvents(now.log, book.log);
  return {
    file,
    now,
    book,
    original: original && !haveSameEvents(original.log, book.log) ? original : undefined,
    differences: findDifferences(now, book).sort((a, b) => isSeen(a) - isSeen(b)),
    hasNews: !hasSameEvents && !(before && haveSameEvents(now.log, before)),
    hasSameEvents,
    note: typedNotes.findLast(Boolean) ?? notes.find(Boolean),
  };
}
