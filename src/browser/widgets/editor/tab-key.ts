/** Decides whether Tab indents or leaves an editor, and shows how to leave after it has indented. */

const HINT_STYLE = `position: fixed; z-index: 20; translate: -100% -100%; inline-size: max-content; padding: 0 0.5rem;
  border-radius: 6px; background: var(--ink); color: var(--paper); font: 400 var(--size-small) / 1.375rem var(--sans);
  pointer-events: none`;

/**
 * Makes Tab move the focus right after Escape, and while the reader is only tabbing through the page. An Escape that
 * closes a popup counts too, because not everyone can see that one was open. Returns a function that undoes this.
 */
export function letTabLeave(editor: HTMLElement): () => void {
  const listeners = new AbortController();
  const options = { capture: true, passive: true, signal: listeners.signal };
  const hint = document.createElement('div');
  hint.textContent = 'To leave the editor, press Esc and then Tab';
  hint.style.cssText = HINT_STYLE;
  let leaves = false;

  const noteKey = ({ key, target }: KeyboardEvent): void => {
    if (key === 'Tab') leaves ||= !editor.contains(target as Node);
    else if (key !== 'Shift') leaves = key === 'Escape';
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Tab') return;
    // The browser moves the focus if the editor never gets the key.
    if (leaves) event.stopPropagation();
    else requestAnimationFrame(() => event.defaultPrevented && showHint(event.target as Element));
  };
  const showHint = (focused: Element): void => {
    // Monaco keeps its textarea at the cursor.
    const cursor = editor.querySelector('.cm-cursor') ?? focused;
    hint.style.top = `${cursor.getBoundingClientRect().top}px`;
    hint.style.left = `${editor.getBoundingClientRect().right - 8}px`;
    editor.append(hint);
  };

  for (const type of ['keydown', 'pointerdown', 'wheel'])
    addEventListener(type, () => hint.remove(), options);
  addEventListener('pointerdown', () => (leaves = false), options);
  addEventListener('keydown', noteKey, options);
  editor.addEventListener('keydown', onKeyDown, options);
  return () => listeners.abort();
}
