/** Takes a card's suggested change back out of the reader's text, and leaves their other edits alone. */
import type { CellSource } from '../cell/source.ts';

/** It compares whole lines, so a line that the reader has edited further stays as it is. */
export function withoutSuggestedChange({ original, edits = [] }: CellSource, text: string): string {
  let suggested = original;
  const changes = edits.map(([old, replacement]) => {
    const at = suggested.indexOf(old);
    const [head, tail] = [suggested.slice(0, at), suggested.slice(at + old.length)];
    const [start, end] = [/\n?.*$/.exec(head)?.[0] ?? '', /^.*\n?/.exec(tail)?.[0] ?? ''];
    suggested = head + replacement + tail;
    return { before: start + old + end, after: start + replacement + end };
  });
  if (text === suggested) return original;
  return changes.reduceRight((undone, { before, after }) => {
    // An edit that removes text leaves lines that the book's text may have too.
    const isMade = !undone.includes(before) || after.includes(before);
    return isMade ? undone.replace(after, () => before) : undone;
  }, text);
}
