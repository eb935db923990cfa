/** Runs the commands of a test stage, such as lint or Vitest, and filters their output. */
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
const noise =
  /^\s*(?:RUN +v\d|JSON report written|\d+ (?:passed \(|skipped$)|Running tests with seed|WARNING: Some tests are still running)/;

export function createShell(stage: string, progress: Progress, variables: NodeJS.ProcessEnv): Shell {
  return async ([command = '', ...args], { environment, isLive } = {}) => {
    // A shell needs one command line. Node.js has deprecated passing it separate arguments (DEP0190).
    const commandLine = [command, ...args.map((arg) => `"${arg}"`)].join(' ');
    const child = spawn(needsShell ? commandLine : command, needsShell ? [] : args, {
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
    const handleLine = (line: string): void => {
      if (line.startsWith(PROGRESS)) return void progress.stages.set(stage, line.slice(PROGRESS.length));
      const plain = stripVTControlCharacters(line);
      if (noise.test(plain) || (plain === '' && !lines.at(-1))) return;
      lines.push(line);
      if (isLive) progress.print(line);
    };
    for (const input of [child.stdout, child.stderr]) createInterface({ input }).on('line', handleLine);
    child.on('error', ({ message }) => handleLine(message));
    const succeeded = (await new Promise((resolve) => child.on('close', resolve))) === 0;
    const output = lines.join('\n');
    if (!succeeded && !isLive) progress.print(`\n== ${stage}\n${output}`);
    return { succeeded, output };
  };
}
