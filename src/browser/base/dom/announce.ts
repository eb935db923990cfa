/**
 * Tells a screen reader about a result. The result's own element can't be the live region: while a run settles, it
 * shows the previous result, a placeholder, and parts of the new one.
 *
 * For a live region that stays in the page, use `aria-live` instead of `role="status"` or `<output>`. Orca reads
 * those as "statusbar", whether they're empty or not, and skips their text.
 */
import { useEffect, useRef } from 'preact/hooks';

/** The delay before a new live region is filled, so that screen readers have registered it by then. */
const NOTICE_MS = 100;
const REMOVE_AFTER_MS = 7_000;
const DEBOUNCE_MS = 300;

export function announce(message: string): void {
  const region = Object.assign(document.createElement('p'), { className: 'visually-hidden' });
  region.setAttribute('aria-live', 'polite');
  region.style.position = 'fixed';
  // The region goes inside an open modal dialog, because screen readers ignore everything outside it.
  (document.querySelector('dialog:modal') ?? document.body).append(region);
  // The space makes the message differ from a caption that has just changed, or Orca drops it as a duplicate.
  setTimeout(() => region.append(`${message}\u00a0`), NOTICE_MS);
  setTimeout(() => region.remove(), REMOVE_AFTER_MS);
}

/**
 * Announces a result once it has stopped changing.
 * @param read returns the message. Pass false while there's nothing to announce.
 * @param run identifies the run. An unchanged message is only repeated when this changes.
 */
export function useAnnouncement(read: (() => string | undefined) | false, run?: number): void {
  const last = useRef('');
  useEffect(() => {
    if (!read) return;
    const timer = setTimeout(() => {
      const message = read()?.trim();
      if (!message || last.current === `${run} ${message}`) return;
      last.current = `${run} ${message}`;
      announce(message);
    }, DEBOUNCE_MS);
    return () => clearTimeout(timer);
  });
}

/**
 * Announces that an error has gone, because a screen reader says nothing when an alert is removed.
 * @param isFinal whether the result belongs to the current code
 */
export function useRepairAnnouncement(hasError: boolean, isFinal: boolean): void {
  const hadError = useRef(false);
  hadError.current ||= hasError;
  useEffect(() => {
    if (hasError || !isFinal || !hadError.current) return;
    const timer = setTimeout(() => {
      hadError.current = false;
      announce('The error is gone.');
    }, DEBOUNCE_MS);
    return () => clearTimeout(timer);
  }, [hasError, isFinal]);
}
