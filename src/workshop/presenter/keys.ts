/**
 * Keyboard shortcuts for the presenter and the projector. A clicker sends Page Down and Page Up, or arrow
 * keys.
 */
import type { TeachingSession } from './teaching.tsx';

type Actions = Readonly<Record<string, () => void>>;

/**
 * Installs the shortcuts.
 * @param extraActions more shortcuts, for this window only
 * @param isListening returns false to suspend the shortcuts, such as while the agenda editor is open
 */
export function listenToKeys(
  teaching: TeachingSession,
  extraActions: Actions,
  isListening = (): boolean => true,
): void {
  const { show } = teaching;
  const [next, back] = [(): void => teaching.next(), (): void => void show.move(-1)];
  const clicker: Actions = { PageDown: next, PageUp: back };
  const all: Actions = {
    ...clicker,
    ArrowRight: next,
    ArrowLeft: back,
    Escape: () => show.setOverlay(undefined),
    j: () => show.toggleOverlay('join'),
    c: () => show.toggleOverlay('code'),
    a: () => show.toggleOverlay('answer'),
    h: () => show.revealHint(),
    m: () => show.addMinutes(),
    l: () => show.addMinutes(-1),
    p: () => show.toggleClock(),
    ...extraActions,
  };
  addEventListener(
    'keydown',
    (event) => {
      if (event.ctrlKey || event.metaKey || event.altKey || !isListening()) return;
      const isIn = (selector: string): boolean =>
        event.target instanceof Element && event.target.closest(selector) !== null;
      if (isIn('dialog, textarea, [contenteditable]')) return;
      // A focused field or slider needs letters and arrows itself, so only handle Page Down and Page Up
      // there.
      const actions = isIn('input, select') ? clicker : all;
      const key = event.key.length === 1 ? event.key.toLowerCase() : event.key;
      if (!Object.hasOwn(actions, key)) return;
      event.preventDefault();
      event.stopPropagation();
      if (!event.repeat) actions[key]?.();
    },
    { capture: true },
  );
}
