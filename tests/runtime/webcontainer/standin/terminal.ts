/**
 * Emulates the terminal that each process has in a WebContainer. It echoes input, and buffers a line until
 * Enter, up to Linux's length limit. In raw mode, input is passed on at once, and still echoed unless the
 * process runs in a shell. For a shell, it also does the line editing that WebContainer's shell has built in.
 */
import type { ChildProcess } from 'node:child_process';
import { signalGroup } from '../../../process-group.ts';

export interface Terminal {
  /** Sends keyboard input to the terminal. */
  type(text: string): void;
  setRaw(raw: boolean): void;
}

const ESCAPE = '\x1b';
const ERASE = '\x7f';
const INTERRUPT = '\x03';
const END = '\x04';
const LINE_MAX = 4_095;

/** Creates a terminal for a process. `print` receives the echoed input. */
export function createTerminal(
  child: ChildProcess,
  print: (text: string) => void,
  { isShell }: { isShell: boolean },
): Terminal {
  let line = '';
  let raw = false;
  let echo = '';
  const show = (text: string): void => void (echo += text);
  // Ignore errors from writing to a process that has just been killed, as a terminal would.
  child.stdin?.on('error', () => {});
  const press = (key: string): void => {
    if (key === '\r' || key === '\n') {
      show('\r\n');
      child.stdin?.write(`${line}\n`);
      line = '';
    } else if (key === ERASE) {
      if (line !== '') show('\b \b');
      line = line.slice(0, -1);
    } else if (key === INTERRUPT) {
      show('^C\r\n');
      line = '';
      signalGroup(child, 'SIGINT');
    } else if (key === END && line === '') {
      child.stdin?.end();
    } else if (key >= ' ' || !isShell) {
      show(key >= ' ' ? key : `^${String.fromCharCode(key.charCodeAt(0) + 64)}`);
      if (line.length < LINE_MAX) line += key;
    }
  };
  return {
    type(typed) {
      if (raw) child.stdin?.write(typed);
      // In a shell, ignore escape sequences such as arrow keys, which a real line editor would consume.
      else if (!isShell || !typed.startsWith(ESCAPE)) for (const key of typed) press(key);
      if (raw && !isShell) show(typed.replaceAll('\n', '\r\n'));
      if (echo) print(echo);
      echo = '';
    },
    setRaw(next) {
      raw = next;
    },
  };
}
