/**
 * Builds "The whole trip", the list at the end of chapter 5. It follows nginx through the five files, and has one
 * row for each, with the file's contribution, such as "chooses node-1", and the lines that made it.
 */
import type { ChapterLog } from '../../compact/chapters/chapter-log.ts';
import { type CauseLines, type CodeLine, quoteCause } from './cause.ts';
import { CHAPTER_FILES, type ChapterFile, chapterOfFile } from './chapters.ts';
import { clusterAt, firstCommands, rowsOf } from './cluster-at.ts';
import type { Contribution } from './definitions/definition.ts';
import type { ChapterFiles } from './files.ts';
import { readPodFacts, subjectOf } from './pod-facts.ts';
import { formatFiles, runFittingFiles, type TextRun, type Workspace } from './text-runs.ts';

export interface TripRow extends CauseLines {
  /** What the file does to nginx. */
  readonly contribution: string;
  /** The moment of the event that the lines cause. */
  readonly moment: number;
  /** The lines that the reader wrote in this file, whether or not they ran. */
  readonly written: readonly CodeLine[];
  /** Whether the book's file ran in place of the reader's. */
  readonly isReplaced: boolean;
}

export interface Trip extends TextRun {
  /** The log of the first command, `kubectl run nginx`. */
  readonly log: ChapterLog | undefined;
  /** One for each file. */
  readonly rows: readonly TripRow[];
}

/** Reads what a file does to nginx during `kubectl run`. Returns undefined if the file fails to move nginx along. */
function readContribution(whole: ChapterLog, file: ChapterFile): Contribution | undefined {
  const log = firstCommands(whole, 1);
  const rows = rowsOf(log).filter(
    ({ event, kind }) => event && kind !== 'refusal' && subjectOf(event) === 'nginx',
  );
  return chapterOfFile(file).trip.readContribution({
    ...readPodFacts(clusterAt(log), 'nginx'),
    findRow: (matches) => rows.find(({ event }) => event && matches(event)),
    findOwnRow: (matches) => rows.find((row) => row.file === file && row.event && matches(row.event)),
  });
}

/** Says what keeps nginx from completing its trip in a run. Returns undefined if nginx gets through. */
function findProblem(log: ChapterLog | undefined): string | undefined {
  if (!log || log.bug) return 'the run has an error';
  const idle = CHAPTER_FILES.find((file) => !readContribution(log, file));
  return idle && chapterOfFile(idle).trip.problem;
}

/**
 * Chooses the lines to quote for a contribution. For a function such as `score`, we only quote the reader's lines
 * if they change nginx's result. For example, a bonus for the data team does nothing to a web Pod, so we quote
 * the book's first line of `score` instead.
 */
function chooseLines(
  contribution: Contribution,
  bookContribution: Contribution | undefined,
  files: ChapterFiles,
  written: readonly CodeLine[],
): readonly CodeLine[] {
  const { row, results } = contribution;
  const quote = (functionName?: string): readonly CodeLine[] =>
    quoteCause({ ...row, functionName }, files)?.lines ?? [];
  if (!results) return quote(row.functionName);
  const isWritten = ({ number }: CodeLine): boolean => written.some((line) => line.number === number);
  const changed = Object.keys(results).find((name) => results[name] !== bookContribution?.results?.[name]);
  const body = quote(changed ?? row.functionName);
  const lines = changed
    ? body.filter(isWritten)
    : body.filter((line) => !isWritten(line) && /\w/.test(line.text)).slice(0, 1);
  return lines.length > 0 ? lines : body;
}

/**
 * Follows nginx through the reader's files. If one of them stops nginx on its way, as a `validate` that rejects
 * every Pod does, the run uses the book's version of that file, and a note says so.
 */
export async function runTrip(workspace: Workspace): Promise<Trip> {
  const { own, book, run } = workspace;
  let problem: string | undefined;
  const { log, files, edited, replaced } = await runFittingFiles(workspace, (each) => {
    problem ??= findProblem(each);
    return !findProblem(each);
  });
  const rows: TripRow[] = [];
  for (const file of CHAPTER_FILES) {
    const contribution = log && readContribution(log, file);
    if (!contribution) continue;
    const bookLog =
      contribution.results && edited.includes(file) ? await run({ ...files, [file]: book[file] }) : log;
    // A chapter opens without the diff library, which only an edited file needs.
    const differ = own[file] === book[file] ? undefined : await import('./written-lines.ts');
    const written = differ?.listWrittenLines(book[file], own[file]) ?? [];
    const isReplaced = replaced.includes(file);
    // An admission.ts that changes nothing has no event of its own.
    const lines =
      contribution.row.file === file
        ? chooseLines(
            contribution,
            bookLog && readContribution(bookLog, file),
            files,
            isReplaced ? [] : written,
          )
        : [];
    rows.push({
      file,
      contribution: contribution.text,
      lines,
      moment: rowsOf(log).indexOf(contribution.row) + 1,
      written,
      isReplaced,
    });
  }
  const note = problem && `With your edits, ${problem}. So this run has the book’s ${formatFiles(replaced)}.`;
  return { log: log && firstCommands(log, 1), files, edited, note, rows };
}
