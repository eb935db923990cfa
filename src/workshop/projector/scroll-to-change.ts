import type { Cell } from '../../browser/widgets/cell/cell.ts';
import { fileIn } from '../../runtime/card-text.ts';

/** Scrolls a projected card to the first line of its open file that differs from an earlier text. */
export function scrollToChange({ source, tabs }: Cell, textBefore: string): void {
  const before = fileIn(textBefore, tabs.open.peek())?.split('\n') ?? [];
  const changed = tabs.openText
    .peek()
    .split('\n')
    .findIndex((line, index) => line !== before[index]);
  if (changed < 0) return;
  // Wait for the next frame, by which time the card has rendered the new text.
  requestAnimationFrame(() => {
    const lines = document.getElementById(source.key)?.querySelectorAll('.card .code code .line');
    lines?.[changed]?.scrollIntoView({ block: 'center', behavior: 'instant' });
  });
}
