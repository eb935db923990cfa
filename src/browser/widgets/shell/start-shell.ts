/** Starts the WebContainer's shell. The reader's terminal and the service check both use this. */
import type { WebContainer } from '@webcontainer/api';
import { readUntilExit } from '../../../runtime/webcontainer/process-output.ts';
import type { TerminalSize } from './xterm.ts';

export interface Shell {
  /** A shell may drop what's typed before it's ready, so the text waits until then. */
  type(text: string): void;
  resize(size: TerminalSize): void;
  readonly exit: Promise<number>;
}

/** With `--osc`, StackBlitz's shell reports its state in escape sequences, whatever its prompt looks like. */
export const shellState = (state: 'interactive' | 'prompt'): RegExp =>
  new RegExp(`\u001b\\]654;${state}\u0007`);

/** If the shell never reports that it's ready, the keyboard still has to work. */
const READY_MS_MAX = 10_000;
/** A report can be split between two pieces of output. */
const REPORT_CHARS_MAX = 32;

/** It starts in the project's folder, where `kubectl` is a command. */
export async function startShell(
  container: Pick<WebContainer, 'path' | 'workdir' | 'spawn'>,
  terminal: TerminalSize,
  print: (text: string) => void,
): Promise<Shell> {
  const { path, workdir } = container;
  const shell = await container.spawn('jsh', ['--osc'], {
    terminal,
    env: { PATH: `${workdir}/bin:${path}` },
  });
  const input = shell.input.getWriter();
  let markReady = (): void => {};
  const ready = new Promise<void>((resolve) => {
    markReady = resolve;
    setTimeout(resolve, READY_MS_MAX);
  });
  let recent = '';
  return {
    type: (text) => void ready.then(() => input.write(text)),
    resize: (size) => shell.resize(size),
    exit: readUntilExit(shell, (text) => {
      recent = recent.slice(-REPORT_CHARS_MAX) + text;
      if (shellState('interactive').test(recent)) markReady();
      print(text);
    }),
  };
}
