/** Runs a program that needs Node.js APIs at build time, in a child process. */
import { fork } from 'node:child_process';
import { join } from 'node:path';
import type { Program, RunMessage } from '../../runtime/protocol.ts';
import type { ThreadRun } from './prerender-threads.ts';

/** The message that the child process receives. */
export interface NodeProgram {
  /** The repository's root, which the program's paths are relative to. */
  readonly root: string;
  readonly program: Program;
  /** The names of the engine's types. */
  readonly types: readonly string[];
}

/** Programs run one at a time, because two of them may listen on the same port. */
let previousRun: Promise<void> = Promise.resolve();

/**
 * Runs a program, and resolves when it ends. On a timeout or a crash, rejects with a message that's meant to
 * follow the program's name, such as "does not end within 30 s".
 */
export function runInNode(root: string, types: readonly string[], run: ThreadRun): Promise<void> {
  const running = previousRun.then(() => runInChild(root, types, run));
  previousRun = running.catch(() => {});
  return running;
}

function runInChild(
  root: string,
  types: readonly string[],
  { program, timeoutMs, onMessage }: ThreadRun,
): Promise<void> {
  return new Promise((done, fail) => {
    const script = join(root, 'src/generator/programs/node-program.ts');
    const child = fork(script, { cwd: root, execArgv: [], stdio: ['ignore', 'ignore', 'pipe', 'ipc'] });
    const timeout = setTimeout(() => {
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
      // Kill the process, because servers that the program started would keep it alive.
      child.kill('SIGKILL');
    });
    child.on('error', fail);
    child.on('close', (code) => {
      clearTimeout(timeout);
      const exited = `exits with code ${code} before its end${stderr && `: ${stderr.trim()}`}`;
      fail(new Error(code === 0 ? 'waits for something that never happens' : exited));
    });
    child.send({ root, program, types } satisfies NodeProgram);
  });
}
