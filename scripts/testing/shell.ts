/** Runs a stage's commands, and decides which of their lines are printed. */
import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { stripVTControlCharacters } from 'node:util';
import { PROGRESS, type Progress } from './progress.ts';

interface Options {
  readonly environment?: NodeJS.ProcessEnv;
  /** Prints the output as it comes. Otherwise, it's only printed if the command fails. */
  readonly isLive?: boolean;
}

export type Shell = (
  command: readonly string[],
  options?: Options,
) => Promise<{ succeeded: boolean; output: string }>;

/** On Windows, npm and the tools are batch files. */
const needsShell = process.platform === 'win32';

/** Lines of Vitest and Playwright that add nothing to the summary. */
const routine =
  /^\s*(?:RUN +v\d|JSON report written|\d+ (?:passed \(|skipped$)|Running tests with seed|WARNING: Some tests are still running)/;

export function shellFor(stage: string, progress: Progress, variables: NodeJS.ProcessEnv): Shell {
  return async ([command = '', ...words], { environment, isLive } = {}) => {
    const child = spawn(command, needsShell ? words.map((word) => `"${word}"`) : words, {
      stdio: ['ignore', 'pipe', 'pipe'],
      shell: needsShell,
      env: {
        ...process.env,
        ...(process.stdout.isTTY && { FORCE_COLOR: '1' }),
        ...variables,
        ...environment,
      },
    });
    const lines: string[] = [];
    const hear = (line: string): void => {
      if (line.startsWith(PROGRESS)) return void progress.stages.set(stage, line.slice(PROGRESS.length));
      const plain = stripVTControlCharacters(line);
      if (routine.test(plain) || (plain === '' && !lines.at(-1))) return;
      lines.push(line);
      if (isLive) progress.print(line);
    };
    for (const input of [child.stdout, child.stderr]) createInterface({ input }).on('line', hear);
    child.on('error', ({ message }) => hear(message));
    const succeeded = (await new Promise((resolve) => child.on('close', resolve))) === 0;
    const output = lines.join('\n');
    if (!succeeded && !isLive) progress.print(`\n== ${stage}\n${output}`);
    return { succeeded, output };
  };
}
