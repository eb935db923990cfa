/** Starts the WebContainer's shell. The reader's terminal and the service check both use this. */
import type { WebContainer } from '@webcontainer/api';
import { readUntilExit } from '../../../runtime/webcontainer/process-output.ts';
import type { TerminalSize } from './xterm.ts';

export interface Shell {
  /** Sends input to the shell. It's queued until the shell is ready, because earlier input may be dropped. */
  type(text: string): void;
  resize(size: TerminalSize): void;
  readonly exit: Promise<number>;
}

/**
 * Returns a pattern for the escape sequence with which StackBlitz's shell reports a state when it's run with
 * `--osc`.
 */
export const shellStatePattern = (state: 'interactive' | 'prompt'): RegExp =>
  new RegExp(`\u001b\\]654;${state}\u0007`);

/** How long to wait for the shell to report that it's ready, before sending input anyway. */
const READY_MS_MAX = 10_000;
/** How much earlier output to keep, because an escape sequence can be split across two chunks. */
const REPORT_CHARS_MAX = 32;

/** Spawns a shell in the project's folder, with `kubectl` on its PATH. */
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
      if (shellStatePattern('interactive').test(recent)) markReady();
      print(text);
    }),
  };
}
