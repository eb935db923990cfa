/** Remembers whether the reader has asked for all of a picture's controls on every step. */
import { browserStorage } from '../../base/dom/browser-storage.ts';

const KEY = 'one-pod.controls';

export const wantsAllControls = (): boolean => browserStorage()?.getItem(KEY) === 'all';

export function rememberControls(wantsAll: boolean): void {
  try {
    if (wantsAll) localStorage.setItem(KEY, 'all');
    else localStorage.removeItem(KEY);
  } catch {
    // Without storage, the choice lasts until the reader leaves the page.
  }
}
