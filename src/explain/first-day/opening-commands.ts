/** Reads what a puzzle's terminal opens with: the commands that show how far intranet gets, and their answers. */

import { endOfSetup, ofKind, type Run } from '../questions/run.ts';

export interface OpeningCommand {
  readonly line: string;
  readonly output: string;
  readonly exitCode: number;
}

/** That's `apply`, and `get pods` if intranet was stored. */
export const readOpeningCommands = (run: Run): OpeningCommand[] =>
  ofKind(run.events.slice(endOfSetup(run)), 'command.finished')
    .slice(0, 2)
    .map(({ data: { line = '', stdout, stderr, exitCode } }) => ({
      line,
      output: stdout + stderr,
      exitCode,
    }));
