/** Formats numbers, lists and names for the story's sentences, in which backticks mark code. */

import { formatList } from '@one-pod/simulator/display/listed.ts';
import type { Story } from '../../../../explain/story/story.ts';

const numberWords = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

export const formatNumber = (amount: number): string => numberWords[amount] ?? amount.toLocaleString('en-US');

export const count = (amount: number, noun: string): string =>
  `${formatNumber(amount)} ${noun}${amount === 1 ? '' : 's'}`;

/** Lists all items, however many there are. */
export const list = (items: readonly string[]): string => formatList(items, 'and', items.length);

export const followedKind = ({ documents, followed }: Story): string =>
  documents[followed]?.kind ?? 'document';

/** Joins sentences, and leaves out the ones whose condition is false. */
export const joinSentences = (...parts: readonly (string | false | undefined)[]): string =>
  parts.filter(Boolean).join(' ');
