/** Runs a program that needs Node.js when the book is built: in a process of its own, with all of Node. */
import { fork } from 'node:child_process';
import { join } from 'node:path';
import type { Program, RunMessage } from '../../runtime/protocol.ts';
import type { ThreadRun } from './prerender-threads.ts';

/** What the process gets. */
export interface NodeProgram {
  /** The project's folder, which the program's files are below. */
  readonly root: string;
  readonly program: Program;
  /** The names of the engine's types. */
  readonly types: readonly string[];
}

/** Resolves when the program has ended; rejects if it can't, with a sentence that follows its name. */
export function runInNode(
  root: string,
  types: readonly string[],
  { program, timeoutMs, onMessage }: ThreadRun,
): Promise<void> {
  return new Promise((done, fail) => {
    const script = join(root, 'src/build/prerender/node-program.ts');
    const child = fork(script, { cwd: root, execArgv: [], stdio: ['ignore', 'ignore', 'pipe', 'ipc'] });
    const late = setTimeout(() => {
      child.kill('SIGKILL');
      fail(new Error(`does not end within ${timeoutMs / 1000} s`));
    }, timeoutMs);
    let stderr = '';
    child.stderr?.setEncoding('utf8').on('data', (text: string) => {
      stderr = `${stderr}${text}`.slice(-2_000);
    });
    child.on('message', (message: RunMessage) => {
      if (!onMessage(message)) return;
      done();
      // Its servers would go on.
      child.kill('SIGKILL');
    });
    child.on('error', fail);
    child.on('close', (code) => {
      clearTimeout(late);
      const exited = `exits with code ${code} before its end${stderr && `: ${stderr.trim()}`}`;
      fail(new Error(code === 0 ? 'waits for something that never happens' : exited));
    });
    child.send({ root, program, types } satisfies NodeProgram);
  });
}
