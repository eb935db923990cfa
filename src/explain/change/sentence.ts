/** The bold sentence above a run's output. */

/** A piece of the sentence: plain text, or a `mark` that highlights what changed. */
export type SentencePart = string | { readonly mark: string };

/** The sentences that describe the effect of the reader's edit. */
export interface SentencePair {
  readonly sentence: readonly SentencePart[];
  /** The sentence to show when the reader presses "Original". */
  readonly without?: readonly SentencePart[];
}

/** Splits a sentence into parts. Text between `**` and `**` becomes a highlighted part. */
export const parseSentence = (sentence: string): readonly SentencePart[] =>
  sentence.split('**').map((text, index) => (index % 2 === 0 ? text : { mark: text }));

/** Lowercases a sentence's first word, unless it's a name. */
export const lowerFirst = (text: string): string =>
  text.replace(/^(No|The|There's|You|Your)\b/, (word) => word.toLowerCase());

/** The most characters of a message that a sentence quotes. */
const MESSAGE_MAX = 160;

/** Returns a message's first line, truncated and punctuated so that it can end a sentence. */
export function clipMessage(message: string): string {
  const line = message.trim().split('\n')[0] ?? '';
  if (line.length > MESSAGE_MAX) return `${line.slice(0, MESSAGE_MAX).replace(/\s+\S*$/, '')} …`;
  return /[.?!]$/.test(line) ? line : `${line.replace(/[:,]$/, '')}.`;
}
