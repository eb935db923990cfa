/** Says which lines of a card an edit has changed, for readers who can't see the marks in the code. */
import { diffArrays } from 'diff/lib/diff/array.js';
import { fileIn, splitFiles } from '../../runtime/card-text.ts';

/** New code is only read aloud if it has at most this many lines. */
const SPOKEN_LINES_MAX = 2;

/** Returns a text such as "In plugin.ts, changed line 4: return 0;", or `''` if the two texts are equal. */
export function describeChangedLines(before: string, after: string, firstFile: string): string {
  return [undefined, ...Object.keys(splitFiles(after).others)]
    .flatMap((name) => {
      const linesOf = (text: string): string[] => fileIn(text, name)?.split(/\r?\n/) ?? [];
      const hunks = describeHunks(linesOf(before), linesOf(after));
      return hunks.length > 0 ? `In ${name ?? firstFile}, ${hunks.join('\n')}` : [];
    })
    .join('\n');
}

function describeHunks(before: string[], after: string[]): string[] {
  const changes = diffArrays(before, after);
  let [oldEnd, newEnd] = [0, 0];
  return changes.flatMap(({ added, removed, count, value }, index) => {
    if (!added) oldEnd += count;
    if (!removed) newEnd += count;
    if (removed && !changes[index + 1]?.added) return `removed ${formatRange(oldEnd - count, oldEnd)}.`;
    if (!added) return [];
    const change = `${changes[index - 1]?.removed ? 'changed' : 'added'} ${formatRange(newEnd - count, newEnd)}`;
    return count > SPOKEN_LINES_MAX
      ? `${change}.`
      : `${change}: ${value.map((line) => line.trim()).join(' ')}`;
  });
}

/** Formats the lines of `slice(start, end)`, counting from 1. */
const formatRange = (start: number, end: number): string =>
  end === start + 1 ? `line ${end}` : `lines ${start + 1} to ${end}`;
