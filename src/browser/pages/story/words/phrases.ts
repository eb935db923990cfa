/** Formats numbers, lists and names for the story's sentences, in which backticks mark code. */
import type { Story } from '../../../../explain/story/story.ts';

export const code = (text: string | number = ''): string => `\`${text}\``;

const numberWords = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

export const formatNumber = (amount: number): string => numberWords[amount] ?? amount.toLocaleString('en-US');

export const count = (amount: number, noun: string): string =>
  `${formatNumber(amount)} ${noun}${amount === 1 ? '' : 's'}`;

export const list = (items: readonly string[]): string =>
  items.length < 3 ? items.join(' and ') : `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`;

export const followedKind = ({ documents, followed }: Story): string =>
  documents[followed]?.kind ?? 'document';

/** Joins sentences, and leaves out the ones whose condition is false. */
export const joinSentences = (...parts: readonly (string | false | undefined)[]): string =>
  parts.filter(Boolean).join(' ');
