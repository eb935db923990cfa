/**
 * Sets `data-typing` on `<html>` while the reader types with an on-screen keyboard, so that layout.css can
 * make room for the editor.
 */

/** The viewport height, in px, that fits six lines of code with the full layout around them. */
const FULL_LAYOUT_HEIGHT_MIN = 520;

function markTyping(): void {
  const { height = innerHeight, scale = 1 } = visualViewport ?? {};
  const isEditing = document.activeElement?.matches('.workbench .card > .text :is(.code, .editor) *');
  document.documentElement.toggleAttribute(
    'data-typing',
    !!isEditing && height * scale < FULL_LAYOUT_HEIGHT_MIN,
  );
}

export function connectTyping(): void {
  visualViewport?.addEventListener('resize', markTyping);
  // Don't use focus events: they fire before a tap ends, so the layout would shift under the reader's finger.
  for (const type of ['click', 'keyup']) document.addEventListener(type, markTyping);
}
