/**
 * Tells a screen reader about a result. The result's own element can't be the live region: while a run settles, it
 * shows the previous result, a placeholder, and parts of the new one.
 */
import { useEffect, useRef } from 'preact/hooks';

/** A screen reader only notices changes in a region that it already knows. */
const NOTICE_MS = 100;
const KEPT_MS = 7_000;
const SETTLED_MS = 300;

export function announce(words: string): void {
  const region = Object.assign(document.createElement('p'), { className: 'visually-hidden' });
  region.setAttribute('aria-live', 'polite');
  region.style.position = 'fixed';
  // A modal dialog hides the rest of the page.
  (document.querySelector('dialog:modal') ?? document.body).append(region);
  setTimeout(() => region.append(words), NOTICE_MS);
  setTimeout(() => region.remove(), KEPT_MS);
}

/**
 * Announces a result once it has stopped changing.
 * @param read false while there's nothing to announce
 * @param run the same words are only announced again for another run
 */
export function useAnnouncement(read: (() => string | undefined) | false, run?: number): void {
  const last = useRef('');
  useEffect(() => {
    if (!read) return;
    const timer = setTimeout(() => {
      const words = read()?.trim();
      if (!words || last.current === `${run} ${words}`) return;
      last.current = `${run} ${words}`;
      announce(words);
    }, SETTLED_MS);
    return () => clearTimeout(timer);
  });
}
