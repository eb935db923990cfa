/**
 * How a page and Node.js in its WebContainer talk through a terminal. A message starts a new line with its sender's mark,
 * followed by JSON and a `~`. The terminal may deliver text in pieces, split a character, break a long line, drop control
 * characters, and echo what the page sends. So a message is printable ASCII, and only the `~` ends it.
 */

import { jsonIfValid } from '@one-pod/simulator/api/encoding/json-if-valid.ts';
import type { CommandRequest, RunMessage } from '../protocol.ts';
import type { Activity } from '../run/run-state.ts';

/** A message from Node.js to the page. `run` is the ID of the run that it belongs to. */
export type FromNode =
  /** The process is ready for messages. */
  | { type: 'ready' }
  /** A thread couldn't be ended. It keeps a processor busy until the process is killed. */
  | { type: 'stuck' }
  | { type: 'started'; run: number }
  | { type: 'pong'; run: number; activity: Activity }
  | { type: 'message'; run: number; message: RunMessage }
  /**
   * The program's thread or process has exited. `printed` is the tail of its direct writes to stdout and
   * stderr.
   */
  | { type: 'exited'; run: number; exitCode: number; printed: string };

export type ToNode =
  /**
   * Runs the program in the run's folder. With `isBeside`, it gets virtual ports, because another program is
   * running.
   */
  | {
      type: 'run';
      run: number;
      files: readonly string[];
      entry: string;
      isBeside: boolean;
      isLikeSandbox?: boolean;
    }
  | { type: 'command'; run: number; id: number; request: CommandRequest }
  | { type: 'ping'; run: number }
  | { type: 'kill'; run: number };

/** Where the page puts a run's files. */
export const folderOf = (run: number): string => `runs/${run}`;

/**
 * The file for one message from the page, numbered from 1. plain-path.ts uses these files instead of stdin.
 */
export const messageFile = (run: number, number: number): string => `${folderOf(run)}/.message-${number}`;

const FROM_NODE = '@one-pod ';
const TO_NODE = '@to-one-pod ';
const END = '~';
/** A terminal's escape sequences, and other control characters. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: they are what it removes
const CONTROLS = /\u001b\[[\d;?]*[A-Za-z]|[\u0000-\u0008\u000b-\u001f]/g;

export const lineFromNode = (message: FromNode): string => toLine(FROM_NODE, message);
export const lineToNode = (message: ToNode): string => toLine(TO_NODE, message);

/** Creates the page's parser for chunks of terminal output. `other` gets the lines that aren't messages. */
export const readFromNode = (receive: (message: FromNode) => void, other: (line: string) => void) =>
  readLines(FROM_NODE, receive, other);

/** Creates the parser with which Node.js reads the page's messages. */
export const readToNode = (receive: (message: ToNode) => void) => readLines(TO_NODE, receive, () => {});

function toLine(mark: string, message: FromNode | ToNode): string {
  const ascii = JSON.stringify(message).replace(
    /[@~\u007f-\uffff]/g,
    (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
  return `\n${mark}${ascii}${END}\n`;
}

function readLines<Message>(
  wanted: string,
  receive: (message: Message) => void,
  other: (line: string) => void,
): (piece: string) => void {
  let rest = '';
  /** A stack of unfinished messages, because the terminal's echo of one message can interrupt another. */
  const open: { readonly mark: string; json: string }[] = [];
  const read = (line: string): void => {
    const mark = [FROM_NODE, TO_NODE].find((each) => line.startsWith(each));
    if (mark) open.push({ mark, json: '' });
    const last = open.at(-1);
    if (!last) return void (line && other(line));
    last.json += line.slice(mark?.length);
    if (!line.endsWith(END)) return;
    open.pop();
    if (last.mark !== wanted) return;
    const message = jsonIfValid(last.json.slice(0, -END.length)) as Message | undefined;
    if (message) receive(message);
    else other('The terminal has damaged a message.');
  };
  return (piece) => {
    const lines = piece.split('\n');
    lines[0] = rest + lines[0];
    rest = lines.pop() ?? '';
    for (const line of lines) read(line.replace(CONTROLS, ''));
  };
}
