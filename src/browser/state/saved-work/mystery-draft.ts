/** The file that an instructor is writing. The browser keeps it, and it's part of their saved work. */
import { browserStorage } from '../../base/dom/browser-storage.ts';

const KEY = 'one-pod.own-mystery';

export const readDraft = (): string | undefined => browserStorage()?.getItem(KEY) ?? undefined;

/** Returns whether the browser has saved it. */
export function saveDraft(text: string): boolean {
  try {
    browserStorage()?.setItem(KEY, text);
    return readDraft() === text;
  } catch {
    return false;
  }
}

export const deleteDraft = (): void => browserStorage()?.removeItem(KEY);

/** Keeps the text for "Try it" in this tab. The text may be the unchanged example, which isn't saved. */
export function keepToTry(text: string): void {
  try {
    sessionStorage.setItem(KEY, text);
  } catch {
    // The saved draft is played instead.
  }
}

export function draftToTry(): string | undefined {
  try {
    return sessionStorage.getItem(KEY) ?? readDraft();
  } catch {
    return undefined;
  }
}
