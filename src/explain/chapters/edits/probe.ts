/**
 * Finds out why an edit has changed nothing, with more runs: whether its new code ran, whether another file hides
 * its effect, and which of the tasks' tests shows one. This file needs the parser, so a page loads it on demand.
 */
import type { ChapterLog } from '../../../compact/chapters/chapter-log.ts';
import { findNodes, parse } from '../../../runtime/scan-code.ts';
import { viewEdit } from '../card-view.ts';
import { chapterOfFile } from '../chapters.ts';
import type { TestRunner } from '../tasks.ts';
import { listWrittenLines } from '../written-lines.ts';
import { type Comparison, compareRuns, type Probe } from './comparison.ts';
import { findDifferences } from './differences.ts';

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

/** Returns how many commands it takes to reach a mark, or 0 if none does. */
const countUntilMark = (log: ChapterLog | undefined, at: number): number =>
  (log?.commands ?? []).findIndex(({ rows }) => rows.some(({ words }) => words === `__mark ${at}`)) + 1;

/** @param run runs the card's commands. */
export async function probeEdit(
  { file, now, book, original, hasSameEvents }: Comparison,
  { run, runFresh }: TestRunner,
): Promise<Probe | undefined> {
  const { marked, statements } = markNewStatements(book.files[file] ?? '', now.files[file] ?? '');
  const files = { ...now.files, [file]: marked };
  const log = await run(files);
  if (!log || log.bug) return undefined;
  const missed = statements.findIndex((_, at) => countUntilMark(log, at) === 0);
  const hasRun = statements.some((_, at) => countUntilMark(log, at) > 0);
  const probe = { hasRun, unreached: statements[missed] };
  if (hasSameEvents && original) {
    const alone = { ...original.files, [file]: now.files[file] };
    const aloneLog = await run(alone);
    const [hidden] = aloneLog ? findDifferences({ log: aloneLog, files: alone }, original) : [];
    if (hidden) return { ...probe, hiddenPod: hidden.pod.book.name };
  }
  // If the file's earlier edits have an effect, any command would show one.
  if (!hasSameEvents && missed < 0) return probe;
  const chapter = chapterOfFile(file);
  for (const test of chapter.tasks.flatMap(({ tests }) => tests)) {
    const count = missed < 0 ? undefined : countUntilMark(await runFresh(files, test.commands), missed);
    if (count === 0) continue;
    const commands = test.commands.slice(0, count);
    const [own, other] = [await runFresh(now.files, commands), await runFresh(book.files, commands)];
    const there = own && other && compareRuns(file, { ...now, log: own }, { ...book, log: other });
    if (there?.differences[0])
      return { ...probe, testRun: { test, ...there.now, summary: viewEdit(chapter, there).caption } };
  }
  return probe;
}
