/** Places that are whole pieces of code. The code is the book's, and the setting only says which piece is there. */
import { matchInCode, type Place, patternOf, type Range, spliced } from './place.ts';

type Position = ({ readonly after: string } | { readonly before: string }) & { readonly file?: string };

/** A switch that adds or removes lines. They go below the line in which `after` ends, or above the one that has `before`. */
export const lines = (code: string, position: Position): Place => ({
  file: position.file,
  find(text) {
    const [whole, range] =
      matchInCode(text, String.raw`\n[ \t]*(${patternOf(code.trim())})([ \t]*$)?`)?.indices ?? [];
    if (whole && range) {
      // A comment after the code keeps its line.
      const removed = /^\r?(?:\n|$)/.test(text.slice(whole[1])) ? whole : range;
      return { value: true, range, write: (isOn) => (isOn ? text : spliced(text, removed, '')) };
    }
    const at = lineBreakAt(text, position);
    if (at === undefined) return undefined;
    return { value: false, write: (isOn) => (isOn ? spliced(text, [at, at], `\n${code.trimEnd()}`) : text) };
  },
});

function lineBreakAt(text: string, position: Position): number | undefined {
  const anchor = rangeOf(text, 'after' in position ? position.after : position.before);
  if (!anchor) return undefined;
  const at = 'after' in position ? `${text}\n`.indexOf('\n', anchor[1]) : text.lastIndexOf('\n', anchor[0]);
  return at < 0 ? undefined : at;
}

/** A choice between pieces of code, by their names. If one piece contains another, the longer one counts. */
export const oneOf = (pieces: Readonly<Record<string, string>>, file?: string): Place => ({
  file,
  find(text) {
    const byName = new Map(Object.entries(pieces).sort(([, a], [, b]) => b.length - a.length));
    for (const [value, code] of byName) {
      const range = rangeOf(text, code);
      if (range)
        return {
          value,
          range,
          write: (name) => spliced(text, range, (byName.get(`${name}`) ?? code).trim()),
        };
    }
    return undefined;
  },
});

const rangeOf = (text: string, code: string): Range | undefined =>
  matchInCode(text, patternOf(code.trim()))?.indices?.[0];
