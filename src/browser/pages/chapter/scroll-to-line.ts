/** Scrolls to the top of the card, and further if the card's result or the window's edge would hide a line. */
export function scrollToLine(card: HTMLElement, code: string, line: number): void {
  card.scrollIntoView({ block: 'start', behavior: 'instant' });
  const box = card.querySelector('[data-part="editor"], [data-part="code"]')?.getBoundingClientRect();
  const drawn = card.querySelectorAll('[data-part="code"] .line, .cm-line')[line - 1];
  if (!box) return;
  // Monaco's elements aren't in the order of their lines, so estimate the position there.
  const bottom =
    drawn?.getBoundingClientRect().bottom ?? box.top + (box.height * line) / code.split('\n').length;
  // The row with Run only covers code while a further task is open.
  const bars = card.querySelectorAll('.chapter-result, .card-task:has(.task-prompt) + .card > .go');
  const covered = [...bars].reduce((sum, { clientHeight }) => sum + clientHeight, 48);
  scrollBy({ top: Math.max(0, bottom + covered - innerHeight), behavior: 'instant' });
}
