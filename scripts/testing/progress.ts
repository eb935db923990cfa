/** Shows the progress of a test run: one updating line in a terminal, or an occasional line in a log. */
import { stripVTControlCharacters } from 'node:util';

/** The prefix that marks a line of a reporter's output as a progress update. */
export const PROGRESS = '[progress] ';

const CLEAR_LINE = '\r\x1b[K';

export interface Screen {
  readonly isTTY?: boolean;
  readonly columns?: number;
  write(text: string): void;
}

export interface Progress {
  /** The progress of each running stage, such as "3 of 40 files", by the stage's name. */
  readonly stages: Map<string, string>;
  print(line: string): void;
  end(): void;
}

export function showProgress(screen: Screen): Progress {
  const stages = new Map<string, string>();
  const print = (line: string): void =>
    screen.write(`${screen.isTTY ? CLEAR_LINE + line : stripVTControlCharacters(line)}\n`);
  let seconds = 0;
  let nextInLog = 15;
  const timer = setInterval(() => {
    seconds++;
    const time = `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
    const running = [...stages].map(([name, done]) => (done ? `${name} (${done})` : name));
    const line = `  ${time} running ${running.join('; ')}`;
    if (screen.isTTY) screen.write(CLEAR_LINE + line.slice(0, (screen.columns || 80) - 1));
    else if (seconds >= nextInLog) {
      print(line);
      // The pauses grow from half a minute to five, so that an hour fits on one screen.
      nextInLog += Math.min(300, Math.max(30, seconds / 2));
    }
  }, 1_000);
  return { stages, print, end: () => clearInterval(timer) };
}
