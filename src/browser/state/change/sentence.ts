/** The bold sentence above a run's output. */

/** A part of the sentence. The marked one is what's new. */
export type Part = string | { readonly mark: string };

/** What's said about the reader's edit. */
export interface SentencePair {
  readonly sentence: readonly Part[];
  /** What's said if they press "Without it". */
  readonly without?: readonly Part[];
  /** From the comparison: a second sentence about a command that only fails with the change. */
  readonly failedCommand?: readonly Part[];
  /** From the picture: its sentence leaves it to the comparison to name such a command. */
  readonly isOpen?: boolean;
}

/** Splits a sentence that has its news between `**` and `**`. */
export const partsOf = (sentence: string): readonly Part[] =>
  sentence.split('**').map((text, index) => (index % 2 === 0 ? text : { mark: text }));

/** The whole of a longer message is in the output. */
const MESSAGE_MAX = 160;

/** A message's first line, as the end of a sentence. */
export function clipped(message: string): string {
  const line = message.trim().split('\n')[0] ?? '';
  if (line.length > MESSAGE_MAX) return `${line.slice(0, MESSAGE_MAX).replace(/\s+\S*$/, '')} …`;
  return /[.?!]$/.test(line) ? line : `${line.replace(/[:,]$/, '')}.`;
}
