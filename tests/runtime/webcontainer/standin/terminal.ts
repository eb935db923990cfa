/**
 * The terminal that each process of the stand-in has, as in a WebContainer. It repeats what's typed and keeps a line until
 * Enter, at most as much of it as Linux does. A process that sets raw mode gets everything as it comes, but it's still
 * repeated, except below a shell. For a shell, it's also the line editor, which WebContainer's own shell has in itself.
 */
import type { ChildProcess } from 'node:child_process';
import { signalGroup } from '../../../process-group.ts';

export interface Terminal {
  /** Takes what a keyboard or a page sends. */
  type(text: string): void;
  setRaw(raw: boolean): void;
}

const ESCAPE = '\x1b';
const ERASE = '\x7f';
const INTERRUPT = '\x03';
const END = '\x04';
const LINE_MAX = 4_095;

/** `print` is told what the terminal shows of what's typed. */
export function createTerminal(
  child: ChildProcess,
  print: (text: string) => void,
  { isShell }: { isShell: boolean },
): Terminal {
  let line = '';
  let raw = false;
  let echo = '';
  const show = (text: string): void => void (echo += text);
  // A process that has just been killed can't take its input, and a terminal drops it.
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
      // An arrow or another key that a line editor would know.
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
