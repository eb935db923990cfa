/** Hands the mystery that an instructor is writing to the page that plays it. */
import { MYSTERY_KEY, mirrorOf } from '../../../browser/state/saved-work/mirrors.ts';

const KEY = 'one-pod.own-mystery';

/**
 * Saves the text for "Try it" in session storage. The editor's own draft isn't enough, because an unchanged
 * example isn't saved.
 */
export function saveDraftToTry(text: string): void {
  try {
    sessionStorage.setItem(KEY, text);
  } catch {
    // Storage is unavailable, so `loadDraftToTry` can only fall back to the editor's saved draft.
  }
}

export function loadDraftToTry(): string | undefined {
  try {
    return sessionStorage.getItem(KEY) ?? mirrorOf(MYSTERY_KEY)?.read();
  } catch {
    return undefined;
  }
}
