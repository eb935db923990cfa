/** Hands the mystery that an instructor is writing to the page that plays it. */
import { storedItem } from '../../../browser/base/dom/browser-storage.ts';
import { load } from '../../../browser/base/loading/load.ts';
import { savedTextOf } from '../../../browser/state/saved-work/revision.ts';
import { MYSTERY_KEY } from '../../../browser/state/saved-work/text-keys.ts';

const item = storedItem('sessionStorage', 'one-pod.own-mystery');

/**
 * Saves the text for "Try it" in session storage. The editor's own draft isn't enough, because an unchanged
 * example isn't saved.
 */
export const saveDraftToTry = (text: string): void => void item.write(text);

/** Returns the text for "Try it". In a tab that doesn't have one, returns the editor's saved draft. */
export async function loadDraftToTry(): Promise<string | undefined> {
  const text = item.read();
  if (text !== null) return text;
  const { pageWork } = await load(
    'your saved work',
    () => import('../../../browser/state/saved-work/page-work.ts'),
  );
  return savedTextOf((await pageWork().history(MYSTERY_KEY)).at(-1));
}
