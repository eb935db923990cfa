/** Reads what each of the five files did to nginx, and with which lines, for the end of chapter 5. */
import type { ChapterLog, ChapterRow } from '../../compact/chapters/chapter-log.ts';
import { lineDiff } from '../object-text.ts';
import { formatList } from '../words.ts';
import { readCause } from './cause.ts';
import { CHAPTER_FILES, type ChapterFile } from './chapters.ts';
import { clusterAt, firstCommands, rowsOf } from './cluster-at.ts';
import type { ChapterFiles } from './files.ts';
import { readPodFacts, statusOf, subjectOf } from './pod-facts.ts';
import type { Shot } from './shot.ts';
import { formatFiles, runFittingFiles, type TextRun, type Workspace } from './text-runs.ts';

export interface CodeLine {
  readonly number: number;
  readonly text: string;
}

export interface CauseLines {
  readonly file: ChapterFile;
  /** Without comments and empty lines. The list is empty if the browser named no line. */
  readonly lines: readonly CodeLine[];
}

export interface TripRow extends CauseLines {
  /** What the file does to nginx. */
  readonly deed: string;
  /** The moment of the event that the lines cause. */
  readonly moment: number;
  /** The lines that the reader wrote in this file, whether or not they ran. */
  readonly written: readonly CodeLine[];
  /** Whether the book's file ran in place of the reader's. */
  readonly isReplaced: boolean;
}

export interface Trip extends TextRun {
  /** Only has the first command, which runs nginx. */
  readonly log: ChapterLog | undefined;
  /** One for each file. */
  readonly rows: readonly TripRow[];
}

const hasCode = ({ text }: CodeLine): boolean => !/^\s*(\/\/|$)/.test(text);
const listLines = (code = ''): CodeLine[] =>
  code.split(/\r?\n/).map((text, at) => ({ number: at + 1, text }));

/** Returns the reader's code that caused a row. */
export function quoteCause(row: ChapterRow | undefined, files: ChapterFiles): CauseLines | undefined {
  const cause = row && readCause(row, files);
  if (!cause) return undefined;
  const { from, to } = cause.lines ?? { from: 1, to: 0 };
  // A watch's statement includes its whole callback, whose lines have events of their own.
  const last = row.event?.type === 'watched' ? Math.min(from, to) : to;
  return {
    file: cause.file,
    lines: listLines(files[cause.file])
      .slice(from - 1, last)
      .filter(hasCode),
  };
}

/** What a file does to nginx in one run. */
interface Deed {
  readonly text: string;
  readonly row: ChapterRow;
  /** The result of each function that decided, by the function's name, to compare with another run's. */
  readonly results?: Readonly<Record<string, string>>;
}

/** What to say if a file doesn't do its part. */
const PROBLEMS: Readonly<Record<ChapterFile, string>> = {
  'run.ts': '`run.ts` sends no Pod called nginx',
  'admission.ts': 'no Pod called nginx is stored',
  'scheduler.ts': '`scheduler.ts` doesn’t choose a node for nginx',
  'sync.ts': '`sync.ts` doesn’t build nginx’s container',
  'report.ts': '`report.ts` doesn’t both start nginx and report that it runs',
};

/** Returns undefined if the file doesn't do its part in the run's first command. */
function readDeed(whole: ChapterLog, file: ChapterFile): Deed | undefined {
  const log = firstCommands(whole, 1);
  const rows = rowsOf(log).filter(
    ({ event, kind }) => event && kind !== 'refusal' && subjectOf(event) === 'nginx',
  );
  const own = rows.filter((row) => row.file === file);
  const find = (type: string, among = own): ChapterRow | undefined =>
    among.find(({ event }) => (event?.type === 'runtime' ? event.action : event?.type) === type);
  const deedOf = (row: ChapterRow | undefined, text: string): Deed | undefined => row && { row, text };
  const { stored, node, hosts, sandbox } = readPodFacts(clusterAt(log), 'nginx');
  switch (file) {
    case 'run.ts':
      return deedOf(find('sent'), 'sends nginx to the API server');
    case 'admission.ts': {
      const [insert, row] = [find('stored', rows), find('mutated')];
      if (!insert || !row) return deedOf(insert, 'lets it in as it is');
      return { row, text: `${row.words}, and lets it in`, results: { mutate: row.words } };
    }
    case 'scheduler.ts': {
      const [binding, row] = [find('stored'), find('scored')];
      const scores = row?.event?.type === 'scored' ? row.event.scores : [];
      const fitting = scores.filter(({ points }) => points !== undefined);
      const points = fitting.find((each) => each.node === node)?.points;
      // The reader's `schedule` may bind a node that didn't win.
      if (!binding || !row || points !== Math.max(...fitting.map(({ points = 0 }) => points)))
        return deedOf(node ? binding : undefined, `assigns it to ${node}`);
      const results = { filter: fitting.map((each) => each.node).join(), score: JSON.stringify(scores) };
      return { row, text: `chooses ${node}, with ${Number(points.toFixed(2))} points`, results };
    }
    case 'sync.ts':
      return deedOf(find('create'), `builds its container on ${formatList(hosts)}`);
    case 'report.ts': {
      const isRunning = sandbox?.container === 'running' && stored && statusOf(stored) === 'Running';
      return deedOf(
        isRunning ? find('stored') && find('start') : undefined,
        'starts it, and reports that it runs',
      );
    }
  }
}

/** Says why a run contradicts the ending's text. Returns undefined if all five files do their part. */
function findProblem(log: ChapterLog | undefined): string | undefined {
  if (!log || log.bug) return 'the run has an error';
  const idle = CHAPTER_FILES.find((file) => !readDeed(log, file));
  return idle && PROBLEMS[idle];
}

/** Returns the lines of `code` that `original` lacks. Indentation doesn't count. */
function listWrittenLines(original = '', code = ''): CodeLine[] {
  const trim = (text: string): string => text.replace(/^[ \t]+|[ \t\r]+$/gm, '');
  const diff = lineDiff(trim(original), trim(code)).filter(({ change }) => change !== 'removed');
  return listLines(code).filter((line, at) => diff[at]?.change === 'added' && hasCode(line));
}

/**
 * Chooses the lines behind a deed. In a function such as `score`, the reader's lines only count if nginx gets
 * another result with the book's file. For example, a bonus for the data team does nothing to a web Pod.
 */
function chooseLines(
  deed: Deed,
  bookDeed: Deed | undefined,
  files: ChapterFiles,
  written: readonly CodeLine[],
): readonly CodeLine[] {
  const { row, results } = deed;
  const quote = (functionName?: string): readonly CodeLine[] =>
    quoteCause({ ...row, functionName }, files)?.lines ?? [];
  if (!results) return quote(row.functionName);
  const isWritten = ({ number }: CodeLine): boolean => written.some((line) => line.number === number);
  const changed = Object.keys(results).find((name) => results[name] !== bookDeed?.results?.[name]);
  const body = quote(changed ?? row.functionName);
  const lines = changed
    ? body.filter(isWritten)
    : body.filter((line) => !isWritten(line) && /\w/.test(line.text)).slice(0, 1);
  return lines.length > 0 ? lines : body;
}

/** Follows nginx through the reader's files. If one keeps a file from doing its part, the book's replaces it. */
export async function runTrip(workspace: Workspace): Promise<Trip> {
  const { own, book, run } = workspace;
  let problem: string | undefined;
  const { log, files, edited, replaced } = await runFittingFiles(workspace, (each) => {
    problem ??= findProblem(each);
    return !findProblem(each);
  });
  const rows: TripRow[] = [];
  for (const file of CHAPTER_FILES) {
    const deed = log && readDeed(log, file);
    if (!deed) continue;
    const bookLog = deed.results && edited.includes(file) ? await run({ ...files, [file]: book[file] }) : log;
    const [written, isReplaced] = [listWrittenLines(book[file], own[file]), replaced.includes(file)];
    // An admission.ts that changes nothing has no event of its own.
    const lines =
      deed.row.file === file
        ? chooseLines(deed, bookLog && readDeed(bookLog, file), files, isReplaced ? [] : written)
        : [];
    rows.push({
      file,
      deed: deed.text,
      lines,
      moment: rowsOf(log).indexOf(deed.row) + 1,
      written,
      isReplaced,
    });
  }
  const note = problem && `With your edits, ${problem}. So this run has the book’s ${formatFiles(replaced)}.`;
  return { log: log && firstCommands(log, 1), files, edited, note, rows };
}

/** Returns the shot that shows a row's event best. */
export function shotOf({ event }: ChapterRow): Shot {
  if (event?.type === 'runtime') return `node of ${event.pod}`;
  if (event?.type === 'sent') return 'kubectl';
  if (event?.type === 'scored') return 'scheduler';
  if (event?.type === 'status-dropped') return 'admission';
  const sender = event && ('by' in event ? event.by : 'to' in event ? event.to : undefined);
  return ({ kubectl: 'admission', scheduler: 'scheduler', kubelet: 'whole' } as const)[
    sender?.part ?? 'kubelet'
  ];
}
