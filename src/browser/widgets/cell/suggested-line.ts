/** Finds the element that shows a step's suggested change in its card. */
import { narrow } from '../../base/dom/narrow.ts';
import type { Cell } from './cell.ts';
import { changedLines, hasSuggestedChange, suggestedText } from './source.ts';

/**
 * Finds the line that "Make this change" edited, so that a narrow screen can scroll it clear of the pinned
 * picture.
 */
export function findSuggestedLine({ source, kind, text }: Cell): Element | undefined {
  const card = document.getElementById(source.key);
  if (!card || !narrow.matches || !kind.isPictured || !hasSuggestedChange(source, text.peek()))
    return undefined;
  const suggested = suggestedText(source);
  const [number = 0] = changedLines(source.original, suggested);
  const wanted = suggested.split('\n')[number - 1]?.replace(/\s/g, '');
  return [...card.querySelectorAll('.line, .cm-line, .view-line')].find(
    (line) => line.textContent.replace(/\s/g, '') === wanted,
  );
}
