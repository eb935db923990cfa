/** Finds the card in which a link, a handout, a submission or a saved version opens. */

import { PLAYGROUND } from '../../../explain/playground.ts';
import { load } from '../../base/loading/load.ts';
import { findPageOfCell, redirectTo } from '../permalink/redirect-to-cell.ts';
import { type CellElement, cellsIn } from './cell-element.tsx';

export const findCardOnPage = (key: string): CellElement | undefined =>
  cellsIn(document).find(({ cell }) => cell.source.key === key);

/**
 * Returns this page's card for a key, or redirects to the card's page and returns undefined. If the book has
 * no such card, the Playground adds one. It saves under `key`, so the Playground's own program is unaffected.
 */
export async function reachCard(key: string): Promise<CellElement | undefined> {
  if (document.querySelector('one-pod-cell')) await customElements.whenDefined('one-pod-cell');
  const card = findCardOnPage(key);
  if (card) return card;
  if (redirectTo((await findPageOfCell(key)) ?? (await findPageOfCell(PLAYGROUND.key)))) return undefined;
  const { appendCard } = await load('the card', () => import('./custom-card.tsx'));
  const note = `${key} isn’t one of the book’s programs, so it opens here. If you edit it, you’ll find it under “Your work”.`;
  // Look again, because another call may have added the card in the meantime.
  return findCardOnPage(key) ?? appendCard({ key, original: '' }, note);
}
