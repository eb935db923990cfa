/** A terminal in the page, with a shell of the WebContainer. When the shell exits, Enter starts a new one. */
import type { WebContainer } from '@webcontainer/api';
import { startShell } from './start-shell.ts';
import { openTerminal, type PageTerminal, type TerminalSize } from './xterm.ts';

/**
 * Opens a terminal in `parent` and starts a shell in it. The terminal closes when `signal` aborts.
 * @param container a container with the project's `commands` mounted (src/runtime/webcontainer/project.ts)
 */
export async function openShell(
  parent: HTMLElement,
  container: WebContainer,
  signal: AbortSignal,
): Promise<PageTerminal> {
  let write = (_text: string): void => {};
  let resize = (_size: TerminalSize): void => {};
  const terminal = await openTerminal({
    parent,
    onInput: (text) => write(text),
    onResize: (size) => resize(size),
  });
  signal.addEventListener('abort', () => terminal.dispose(), { once: true });
  const runShellLoop = async (): Promise<void> => {
    while (!signal.aborted) {
      try {
        const early: string[] = [];
        write = (text) => void early.push(text);
        const shell = await startShell(container, terminal.size, (text) => terminal.write(text));
        for (const text of early) shell.type(text);
        write = shell.type;
        resize = shell.resize;
        const exitCode = await shell.exit;
        terminal.write(`\r\nThe shell exited with code ${exitCode}.`);
      } catch (error) {
        terminal.write(`\r\nThe shell didn’t start: ${error instanceof Error ? error.message : error}`);
      }
      terminal.write(' Press Enter to start a new one.\r\n');
      resize = () => {};
      await new Promise<void>((resolve) => {
        write = (text) => {
          if (text.includes('\r')) resolve();
        };
      });
    }
  };
  void runShellLoop();
  return terminal;
}
