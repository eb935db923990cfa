/** Lays out a `kubectl run` command, and the Pod's YAML with blanks that the arguments fill in. */
import type { Facts, Word } from './facts.ts';

export const PROMPT = '$ kubectl run';
const TERMINAL_ROWS = 2;
const SHEET_ROWS = 16;

export interface TypedWord {
  readonly word: Word;
  readonly text: string;
  readonly row: number;
  readonly column: number;
}

const cut = (text: string, columns: number): string =>
  text.length > columns ? `${text.slice(0, Math.max(0, columns - 1))}…` : text;

/**
 * Lays out the arguments after the prompt, wrapped at `columns`. Those that don't fit get an empty `text`.
 */
export function layOutCommand(words: readonly Word[], columns: number): TypedWord[] {
  let [row, column] = [0, PROMPT.length + 1];
  return words.map((word) => {
    if (column + word.text.length > columns && row < TERMINAL_ROWS - 1) [row, column] = [row + 1, 2];
    const text = column < columns ? cut(word.text, columns - column) : '';
    const typed = { word, text, row, column: Math.min(column, columns) };
    column += text.length + 1;
    return typed;
  });
}

export interface TemplateRow {
  /** The part of the line that comes from kubectl's Pod template. */
  readonly printed: string;
  /** The part of the line that the argument `word` fills in. */
  readonly filled: string;
  readonly word: Word | undefined;
}

/**
 * Splits each of the Pod's lines into template text and filled-in text. If there are too many lines, it drops
 * template-only lines first, from the end.
 */
export function rowsOf({ lines, words }: Facts, columns: number): TemplateRow[] {
  const rows = lines.map(({ path, text }): TemplateRow => {
    const word = words.find(({ paths }) => paths.includes(path));
    const line = cut(text, columns);
    const blank = word?.role === 'name' || word?.role === '--image' ? /(?<=: )/ : /[^ -]/;
    const start = word ? Math.max(0, line.search(blank)) : line.length;
    return { printed: line.slice(0, start), filled: line.slice(start), word };
  });
  for (const word of words)
    if (word.extra)
      rows.unshift({ printed: '# plus ', filled: cut(word.extra, columns - '# plus '.length), word });
  if (rows.length <= SHEET_ROWS) return rows;
  const spare = rows.filter(({ word, printed }) => !word && !printed.endsWith(':'));
  const dropped = spare.slice(SHEET_ROWS - 1 - rows.length);
  const visible = rows.filter((row) => !dropped.includes(row)).slice(0, SHEET_ROWS - 1);
  return [...visible, { printed: `# ${rows.length - visible.length} more`, filled: '', word: undefined }];
}
