/** Applies tab completion to a command line, as bash does. */
import type { Completion, Completions } from '#engine';

export interface Insertion {
  /** The new line, up to the caret. */
  readonly line: string;
  /** The candidates to list. Empty unless there are several. */
  readonly choices: readonly Completion[];
}

/** Completes the last word of `line`, the text before the caret, as far as all candidates agree. */
export function applyCompletions(line: string, { from, candidates }: Completions): Insertion {
  const [only] = candidates;
  if (!only) return { line, choices: [] };
  const head = line.slice(0, from);
  if (candidates.length === 1) return { line: head + withTrailingSpace(only.text), choices: [] };
  return { line: head + commonStart(candidates.map(({ text }) => text)), choices: candidates };
}

/** Adds a space, unless the word goes on, as after `--image=` or `pod/`. */
export const withTrailingSpace = (text: string): string => (/[=/]$/.test(text) ? text : `${text} `);

function commonStart(texts: readonly string[]): string {
  const [first = '', ...others] = texts;
  let length = first.length;
  for (const other of others) while (!other.startsWith(first.slice(0, length))) length--;
  return first.slice(0, length);
}
