/** Carries a chapter's card to Part 2's first page. It's only stored in sessionStorage, so a link can't supply one. */
import type { CardCluster } from '../../../explain/bring/card-answer.ts';
import { readJson, storedItem, writeOrRemove } from '../../base/dom/browser-storage.ts';

export const FROM_CHAPTER = '#from-chapter';
const item = storedItem('sessionStorage', 'one-pod.full-cluster.card');

export interface CarriedCard extends CardCluster {
  /** Whether the files are someone else's, and the reader hasn't pressed Run. */
  readonly waitsForRun: boolean;
  /** The command for the terminal's input line. */
  readonly command?: string | undefined;
}

export const saveCarriedCard = (card: CarriedCard): void => writeOrRemove(item, JSON.stringify(card));

export const loadCarriedCard = (): CarriedCard | undefined =>
  location.hash === FROM_CHAPTER ? readJson<CarriedCard>(item) : undefined;
