/** Asks the run service for a chapter's runs on other files or commands than its card's. These runs save nothing. */

import type { ChapterLog, Question } from '../../../compact/chapters/chapter-log.ts';
import { type ChapterFiles, editedFiles, withFiles } from '../../../explain/chapters/files.ts';
import { FRESH_ENTRY, withoutChapterFile } from '../../../explain/chapters/program.ts';
import { withQuestions } from '../../../explain/chapters/questions.ts';
import type { CellRuntime, Program } from '../../../runtime/protocol.ts';
import { throwIfNotRun } from '../../state/run/outcome.ts';
import { APPROVED } from '../../state/run/run.ts';
import type { Priority, RunSlot, Ticket } from '../../state/run/run-service.ts';
import { originOfRun } from '../../widgets/cell/node/card-runtime.ts';
import { buildCardProgram } from '../../widgets/cell/source.ts';
import { readFinishedLog } from '../../widgets/cluster/log-or-error.ts';
import type { ChapterCard } from './chapter-card.ts';
import type { BuiltLogs } from './page-state.ts';

/** How long the tasks' tests wait for the next key. */
const VERDICT_PAUSE_MS = 250;

interface RunOptions {
  /** The default is the sandbox. */
  readonly container?: CellRuntime | undefined;
}

/** A job's ways to run files. The log is undefined if the files fail. If we can't run them, the job ends. */
export interface ChapterRunner {
  /** Runs the book's commands, and then `commands`. `files` may leave out the chapter's own file. */
  run(
    files: ChapterFiles,
    commands?: readonly string[],
    options?: RunOptions,
  ): Promise<ChapterLog | undefined>;
  /** Returns a log with the answers. */
  ask(questions: readonly Question[]): Promise<ChapterLog | undefined>;
  /** Runs `commands` without the book's. */
  runFresh(files: ChapterFiles, commands: readonly string[]): Promise<ChapterLog | undefined>;
}

/**
 * Keeps a result up to date with its input.
 * @param readInput returns JSON data, or false while the result isn't needed
 */
export type WantRuns = <Input, Result>(
  priority: Priority,
  readInput: () => Input | false,
  compute: (input: Input, runner: ChapterRunner) => Promise<Result>,
) => RunSlot<Result>;

export const connectRunService =
  (card: ChapterCard, built: BuiltLogs): WantRuns =>
  (priority, readInput, compute) =>
    card.cell.store.service.want(priority, () => {
      const input = readInput();
      return (
        input !== false && {
          key: JSON.stringify(input),
          pauseMs: priority === 'verdict' ? VERDICT_PAUSE_MS : undefined,
          run: (ticket) => compute(input, createRunner(card, built, ticket)),
        }
      );
    });

function createRunner(card: ChapterCard, built: BuiltLogs, ticket: Ticket): ChapterRunner {
  const { cell, chapter, bookFiles } = card;
  const buildProgram = (files: ChapterFiles, commands: readonly string[]): Program =>
    buildCardProgram(cell.source, card.withTyped(withFiles(cell.source.original, files), commands));
  async function runProgram(
    program: Program,
    { container }: RunOptions = {},
  ): Promise<ChapterLog | undefined> {
    ticket.throwIfStale();
    const texts = Object.values(program.files);
    const hasEdits = card.edited.peek().some((file) => texts.includes(card.files.peek()[file] ?? ''));
    const origin = hasEdits || container ? originOfRun(cell) : APPROVED;
    const run = await cell.store.runner.run({
      program,
      purpose: 'test',
      origin,
      container,
      signal: ticket.signal,
    });
    ticket.signal.throwIfAborted();
    throwIfNotRun(run);
    return readFinishedLog(run).log as ChapterLog | undefined;
  }
  return {
    async run(files, commands = [], options) {
      const isWhole = chapter.file in files;
      if (commands.length === 0 && editedFiles(files, bookFiles).length === 0)
        return isWhole ? built.log : built.without;
      const whole = buildProgram(files, commands);
      return runProgram(isWhole ? whole : withoutChapterFile(whole, chapter), options);
    },
    ask: (questions) => runProgram(withQuestions(buildProgram(bookFiles, []), questions)),
    runFresh: (files, commands) => runProgram({ ...buildProgram(files, commands), entry: FRESH_ENTRY }),
  };
}
