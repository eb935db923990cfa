/**
 * Keyboard shortcuts for the presenter and the projector. A clicker sends Page Down and Page Up, or arrow keys.
 * Its play button sends F5 and Escape in turn, and its blank button sends B or a period.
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
  const actions: Actions = {
    PageDown: next,
    PageUp: back,
    ArrowRight: next,
    ArrowLeft: back,
    ArrowDown: next,
    ArrowUp: back,
    ' ': next,
    // Handle F5, so that a clicker can't reload the page.
    F5: () => undefined,
    b: () => show.toggleBlank(),
    '.': () => show.toggleBlank(),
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
  let isKeyboardFocus = true;
  addEventListener('pointerdown', () => (isKeyboardFocus = false));
  addEventListener(
    'keydown',
    (event) => {
      isKeyboardFocus ||= event.key === 'Tab';
      if (event.ctrlKey || event.metaKey || event.altKey || !isListening()) return;
      const key = event.key.length === 1 ? event.key.toLowerCase() : event.key;
      if (!Object.hasOwn(actions, key)) return;
      if (event.target instanceof Element && needsKey(event.target, key, isKeyboardFocus)) return;
      event.preventDefault();
      event.stopPropagation();
      if (!event.repeat) actions[key]?.();
    },
    { capture: true },
  );
}

/**
 * Whether the focused element needs a key for itself.
 * @param isKeyboardFocus false if the element only has the focus because it was clicked
 */
function needsKey(focused: Element, key: string, isKeyboardFocus: boolean): boolean {
  if (key === 'F5') return false;
  if (focused.closest('dialog, textarea, [contenteditable]')) return true;
  if (focused.matches('input, select')) return key !== 'PageDown' && key !== 'PageUp';
  if (!isKeyboardFocus) return false;
  if (focused.matches('button, summary')) return key === ' ';
  const isScrollable = focused.matches('[tabindex="0"]') && focused.scrollHeight > focused.clientHeight;
  return isScrollable && (key === 'ArrowDown' || key === 'ArrowUp');
}
