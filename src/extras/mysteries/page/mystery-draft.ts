/** Hands the mystery that an instructor is writing to the page that plays it. */
import { MYSTERY_KEY, mirrorOf } from '../../../browser/state/saved-work/mirrors.ts';

const KEY = 'one-pod.own-mystery';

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
    return sessionStorage.getItem(KEY) ?? mirrorOf(MYSTERY_KEY)?.read();
  } catch {
    return undefined;
  }
}
