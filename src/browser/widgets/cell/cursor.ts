/** Finds the cursor's line in a card's editor, or else what has the focus in its code or list of calls. */
export function cursorIn(card: Element): Element | undefined {
  const focused = card.querySelector(':is(.text, .calls) :focus');
  if (!focused) return undefined;
  const node = focused.matches('.cm-content') ? getSelection()?.focusNode : undefined;
  const line = (node instanceof Element ? node : node?.parentElement)?.closest('.cm-line');
  return line ?? focused.closest('.monaco-editor')?.querySelector('.cursor') ?? focused;
}
