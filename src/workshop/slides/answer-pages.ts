/** Splits a task's answer into pages that fit on a slide. Next and Back go through them. */
import type { AnswerFile } from '../agenda/catalog.ts';

/** How many lines and columns of code fit on a slide, in its smallest font size. */
const ROWS = 19;
const COLUMNS = 80;

const rowsOf = (line: string): number => Math.max(1, Math.ceil(line.length / COLUMNS));

export const paginateAnswer = (files: readonly AnswerFile[]): AnswerFile[] =>
  files.flatMap(({ file, code }) => paginate(code.split('\n')).map((page) => ({ file, code: page })));

/**
 * Splits lines into pages. Breaks at the last blank line that fits, unless that would leave half the page
 * empty.
 */
function paginate(lines: readonly string[]): string[] {
  let rows = 0;
  const overflow = lines.findIndex((line) => (rows += rowsOf(line)) > ROWS);
  if (overflow < 0) return lines.length > 0 ? [lines.join('\n')] : [];
  const gap = lines.lastIndexOf('', overflow);
  const end = gap > overflow / 2 ? gap : Math.max(1, overflow);
  return [lines.slice(0, end).join('\n'), ...paginate(lines.slice(end === gap ? end + 1 : end))];
}
