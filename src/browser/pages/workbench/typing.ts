/** While a reader types above a phone's keyboard, `<html>` has `data-typing`, and layout.css makes room for the editor. */

/** In px. A window this high has room for six lines of code, and for everything around them. */
const ROOMY = 520;

function markTyping(): void {
  const { height = innerHeight, scale = 1 } = visualViewport ?? {};
  const isEditing = document.activeElement?.matches('.workbench .card > .text :is(.code, .editor) *');
  document.documentElement.toggleAttribute('data-typing', !!isEditing && height * scale < ROOMY);
}

export function connectTyping(): void {
  visualViewport?.addEventListener('resize', markTyping);
  // The focus moves before a click ends, so following the focus would move buttons away from under the finger.
  for (const type of ['click', 'keyup']) document.addEventListener(type, markTyping);
}
