/** Splits a task's answer into pages that fit on a slide. Next and Back go through them. */
import type { AnswerFile } from './catalog.ts';

export interface AnswerPage {
  readonly file: string;
  readonly lines: readonly AnswerLine[];
}

interface AnswerLine {
  readonly text: string;
  readonly isChanged: boolean;
}

/** How many lines and columns of code fit on a slide, in its smallest font size. */
export const ANSWER_ROWS = 19;
const COLUMNS = 78;

const rowsOf = ({ text }: AnswerLine): number => Math.max(1, Math.ceil(text.length / COLUMNS));

export const paginateAnswer = (files: readonly AnswerFile[]): AnswerPage[] =>
  files.flatMap(({ file, code, changedLines = [] }) => {
    const lines = code.split('\n').map((text, index) => ({ text, isChanged: changedLines.includes(index) }));
    return paginate(lines).map((page) => ({ file, lines: page }));
  });

/**
 * Splits lines into pages. Breaks at the last blank line that fits, unless that would leave half the page
 * empty.
 */
function paginate(lines: AnswerLine[]): AnswerLine[][] {
  let rows = 0;
  const overflow = lines.findIndex((line) => (rows += rowsOf(line)) > ANSWER_ROWS);
  if (overflow < 0) return lines.length > 0 ? [lines] : [];
  const gap = lines.slice(0, overflow + 1).findLastIndex(({ text }) => text === '');
  const end = gap > overflow / 2 ? gap : Math.max(1, overflow);
  return [lines.slice(0, end), ...paginate(lines.slice(end === gap ? end + 1 : end))];
}
