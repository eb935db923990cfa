/** Says which lines of a card an edit has changed, for readers who can't see the marks in the code. */
import { commonSubsequence } from '@one-pod/simulator/trace/common-subsequence.ts';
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

function describeHunks(before: readonly string[], after: readonly string[]): string[] {
  const unchanged: [number, number][] = [...commonSubsequence(before, after), [before.length, after.length]];
  return unchanged.flatMap(([oldEnd, newEnd], index) => {
    const [oldStart = 0, newStart = 0] = unchanged[index - 1]?.map((line) => line + 1) ?? [];
    const code = after.slice(newStart, newEnd).map((line) => line.trim());
    const isInsertion = oldStart === oldEnd;
    if (code.length === 0) return isInsertion ? [] : `removed ${formatRange(oldStart, oldEnd)}.`;
    const change = `${isInsertion ? 'added' : 'changed'} ${formatRange(newStart, newEnd)}`;
    return code.length > SPOKEN_LINES_MAX ? `${change}.` : `${change}: ${code.join(' ')}`;
  });
}

/** Formats the lines of `slice(start, end)`, counting from 1. */
const formatRange = (start: number, end: number): string =>
  end === start + 1 ? `line ${end}` : `lines ${start + 1} to ${end}`;
