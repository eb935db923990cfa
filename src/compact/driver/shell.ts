/** Runs a line at a prompt. The chapters and the course each bring their own commands. */
import type { Typed } from './entries.ts';

/** A command has failed. The shell prints the message. */
export class CommandError extends Error {}

export interface ShellCommands {
  /** Throws to refuse a line, whatever its command is. */
  check?(words: string[]): void;
  /** By a pattern for the line. A command gets its arguments, and may return a text to print. */
  shortcuts: [pattern: RegExp, run: (words: string[]) => string | void | Promise<void>][];
  /** Gets any other line, without its optional `kubectl` or `k`. */
  kubectl(line: string): Promise<void>;
}

export async function runLine(typed: Typed, { check, shortcuts, kubectl }: ShellCommands): Promise<void> {
  const words = splitWords(typed.line);
  const line = typed.line.replace(/^(kubectl|k)(\s+|$)/, '');
  const [, shortcut] = shortcuts.find(([pattern]) => pattern.test(typed.line)) ?? [];
  try {
    check?.(words);
    const output = await (shortcut ? shortcut(words.slice(1)) : kubectl(line));
    if (output) typed.printed.push(output);
    if (typed.failed && line === typed.line && typed.printed.join().includes('unknown command'))
      typed.printed = ["There's no such command here. Type help."];
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    typed.printed.push(error.message);
    typed.failed = true;
  }
}

/** Splits a line at spaces outside quotes, up to a comment. */
export const splitWords = (line: string): string[] =>
  (line.match(/#.*|(?:"[^"]*"|'[^']*'|\S)+/g) ?? [])
    .filter((word) => !word.startsWith('#'))
    .map((word) => word.replace(/(["'])(.*?)\1/g, '$2'));
