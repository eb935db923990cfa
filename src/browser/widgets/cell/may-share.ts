/** Asks before a card's files leave the browser, if a line that the reader added may hold a password. */
import type { Files } from '../../../runtime/card-text.ts';
import { mayLeave } from '../../base/dom/may-leave.tsx';
import type { Cell } from './cell.ts';
import { bookTexts, tabsOf } from './source.ts';

/**
 * @param verb such as "Download"
 * @param files what would leave, if that isn't all of the card's tabs
 */
export const mayShare = (
  { source, text }: Pick<Cell, 'source' | 'text'>,
  verb: string,
  files: Files = tabsOf(source, text.peek()),
): Promise<boolean> => mayLeave(verb, Object.entries(files), bookTexts(source));
