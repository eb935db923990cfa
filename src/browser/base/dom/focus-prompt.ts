/** Handles a click in a terminal: moves the focus to its prompt, unless the click selected text or used a control. */
export function focusPrompt({ target }: Event, prompt: HTMLElement | null): void {
  const isOnControl = (target as Element).closest('a, button, summary, select, input, textarea');
  if (!isOnControl && !getSelection()?.toString()) prompt?.focus({ preventScroll: true });
}
