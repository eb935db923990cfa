/**
 * Finds out why an edit has changed nothing, with more runs: whether its new code ran, whether another file hides
 * its effect, and which commands would show one. This file needs the parser, so a page loads it on demand.
 */
import type { ChapterLog } from '../../../compact/chapters/chapter-log.ts';
import { findNodes, parse } from '../../../runtime/scan-code.ts';
import { listWrittenLines } from '../cause.ts';
import { chapterOfFile } from '../chapters.ts';
import { rowsOf } from '../cluster-at.ts';
import type { ChapterFiles } from '../files.ts';
import type { Comparison } from './comparison.ts';
import { findDifferences, haveSameEvents } from './differences.ts';

export interface Probe {
  /** Whether any of the reader's new statements has run. */
  readonly hasRun: boolean;
  /** The first new statement that never ran. */
  readonly unreached: string | undefined;
  /** A Pod that the edit would affect, if the reader's other files didn't prevent it. */
  readonly hiddenPod: string | undefined;
  /** Commands that reach that statement, or show an effect. */
  readonly commands: readonly string[] | undefined;
}

const STATEMENTS = ['If', 'Expression', 'Return', 'Throw', 'Continue', 'Break'].map(
  (kind) => `${kind}Statement`,
);
/** The log only keeps 20 printed lines for a command. */
const MARKS_MAX = 15;
/** Logs each mark once. A function declaration works from the end of a file, where it shifts no lines. */
const MARK = 'function __mark(at) { if (!__mark[at]) console.log("__mark " + at); __mark[at] = true; }';

/** Puts a call of `__mark` in front of each statement that has one of the reader's lines. */
function markNewStatements(original: string, code: string): { marked: string; statements: string[] } {
  const written = listWrittenLines(original, code).map(({ number }) => number);
  const lineAt = (offset: number): number => code.slice(0, offset).split('\n').length;
  const root = parse(code);
  const nodes = [
    ...STATEMENTS.flatMap((name) => findNodes(root, name)).filter(({ parent }) => parent?.name !== 'Script'),
    ...findNodes(root, 'VariableDeclaration').filter(({ parent }) => parent?.name === 'Block'),
  ]
    .filter(({ from, to }) => written.some((line) => line >= lineAt(from) && line <= lineAt(to)))
    .sort((a, b) => a.from - b.from)
    .slice(0, MARKS_MAX);
  const marked = nodes.reduceRight((text, { from, parent }, at) => {
    // The body of an `if` without braces has to remain one statement.
    const call = parent?.name === 'Block' ? `__mark(${at}); ` : `if (__mark(${at})); else `;
    return text.slice(0, from) + call + text.slice(from);
  }, code);
  return { marked: `${marked}\n${MARK}`, statements: nodes.map(({ from, to }) => code.slice(from, to)) };
}

const hasMark = (log: ChapterLog, at: number): boolean =>
  rowsOf(log).some(({ words }) => words === `__mark ${at}`);

/** New code may wait for a certain value, such as `'ops'`. Returns commands with it as a team, an image and a name. */
function listPodsFor(statements: readonly string[], original = ''): string[][] {
  const word = statements
    .join()
    .match(/(?<=['"])[a-z][\w:./-]*(?=['"])/g)
    ?.find((each) => !original.includes(each));
  const variants = [
    `app --image nginx --labels team=${word}`,
    `app --image ${word}`,
    `${word} --image nginx`,
  ];
  return word ? variants.map((each) => [`kubectl run ${each}`]) : [];
}

/** @param run runs the card's commands, and then `commands`. */
export async function probeEdit(
  { file, now, book, original, hasSameEvents }: Comparison,
  run: (files: ChapterFiles, commands: readonly string[]) => Promise<ChapterLog | undefined>,
): Promise<Probe | undefined> {
  const { marked, statements } = markNewStatements(book.files[file] ?? '', now.files[file] ?? '');
  const files = { ...now.files, [file]: marked };
  const log = await run(files, []);
  if (!log || log.bug) return undefined;
  const missed = statements.findIndex((_, at) => !hasMark(log, at));
  const hasRun = statements.some((_, at) => hasMark(log, at));
  const probe = { hasRun, unreached: statements[missed], hiddenPod: undefined, commands: undefined };
  if (hasSameEvents && original) {
    const alone = { ...original.files, [file]: now.files[file] };
    const aloneLog = await run(alone, []);
    const [hidden] = aloneLog ? findDifferences({ log: aloneLog, files: alone }, original) : [];
    if (hidden) return { ...probe, hiddenPod: hidden.pod.book.name };
  }
  // If the file's earlier edits have an effect, any command would show one.
  if (!hasSameEvents && missed < 0) return probe;
  for (const commands of [...chapterOfFile(file).probes, ...listPodsFor(statements, book.files[file])]) {
    const own = await run(files, commands);
    const other = missed < 0 ? await run(book.files, commands) : undefined;
    if (own && (other ? !haveSameEvents(own, other) : hasMark(own, missed))) return { ...probe, commands };
  }
  return probe;
}
