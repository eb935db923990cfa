/** The first line in which two outputs differ. */
import { countOf } from '../../base/words/count-words.ts';
import type { Part } from './sentence.ts';

/** The rest of a longer line is in the output. */
const QUOTED_MAX = 70;

const linesOf = (text: string): string[] =>
  text.split('\n').flatMap((line) => line.trim().replace(/\s+/g, ' ') || []);

/** The lines that are left after each of the others has taken away one like it. */
function without(lines: readonly string[], others: readonly string[]): string[] {
  const left = new Map<string, number>();
  for (const line of others) left.set(line, (left.get(line) ?? 0) + 1);
  return lines.filter((line) => {
    const count = left.get(line) ?? 0;
    left.set(line, count - 1);
    return count <= 0;
  });
}

export const quoted = (line: string): string =>
  line.length > QUOTED_MAX ? `${line.slice(0, QUOTED_MAX)}…` : line;

/** The words after "With your change,". Undefined if both have the same lines. */
export function outputWords(before: string, after: string): readonly Part[] | undefined {
  const [old, now] = [linesOf(before), linesOf(after)];
  const [added, gone] = [without(now, old), without(old, now)];
  const [line, other] = [added[0], gone[0]];
  const more = Math.max(added.length, gone.length) - 1;
  const rest = more > 0 ? `, and ${countOf(more, 'more line')} ${more === 1 ? 'is' : 'are'} different` : '';
  if (line === undefined)
    return other === undefined
      ? undefined
      : ["the program doesn't print “", { mark: quoted(other) }, `”${rest}`];
  if (other === undefined) return ['the program also prints “', { mark: quoted(line) }, `”${rest}`];
  const isReplaced = now.indexOf(line) === old.indexOf(other) && quoted(line) !== quoted(other);
  const instead = isReplaced ? ` instead of “${quoted(other)}”` : '';
  return ['the program prints “', { mark: quoted(line) }, `”${instead}${rest}`];
}
