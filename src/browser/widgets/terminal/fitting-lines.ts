/**
 * Fits kubectl's output into the terminal without breaking a word. A table's columns move closer together on a phone, and
 * it scrolls sideways if it's still too wide. Every other long line continues with an indent.
 */

export interface FittingLine {
  /** The line cut at the columns of its table; other lines are one cell. */
  readonly cells: readonly string[];
  readonly columns: readonly Column[];
}

interface Column {
  readonly start: number;
  /** The column's width on a narrow screen, in characters: its longest cell plus one space. */
  narrow: number;
  /** Whether the column has sentences, such as events' messages, which may wrap between words. */
  readonly isMessage: boolean;
}

/**
 * Splits output into lines, and table rows into cells. `isTyped` recognizes a prompt with a command, which
 * ends any table.
 */
export function layOutLines(
  text: string,
  isTyped: (line: string) => boolean = () => false,
): readonly FittingLine[] {
  let columns: readonly Column[] = [];
  const lines = text.split('\n');
  return lines.map((line, index) => {
    const before = lines[index - 1] ?? '';
    if (line === '' || isTyped(line) || indentOf(line) < (columns[0]?.start ?? 0)) columns = [];
    if (isHeader(line, isTyped(before) ? '' : before, lines[index + 1])) columns = columnsOf(line);
    const cells = columns.map(({ start }, at) => line.slice(at && start, columns[at + 1]?.start));
    if (cells.length === 0 || !isInColumns(cells)) return { cells: [line], columns: [] };
    columns.forEach((column, at) => {
      const text = cells[at] ?? '';
      column.narrow = Math.max(column.narrow, text.trimEnd().length + 1);
    });
    return { cells, columns };
  });
}

export const indentOf = (line: string): number => line.search(/\S|$/);

/**
 * Whether a line is a table header. `kubectl get` prints it in capitals, and `kubectl describe` underlines
 * it.
 */
const isHeader = (line: string, before: string, next = ''): boolean =>
  /\S {2,}\S/.test(line) && ((before === '' && !/[a-z]/.test(line)) || /^ *-+(?: +-+)+ *$/.test(next));

const columnsOf = (header: string): readonly Column[] =>
  Array.from(header.matchAll(/(?<=^ *| {2})\S/g), ({ index }) => ({
    start: index,
    narrow: 0,
    isMessage: /^message *$/i.test(header.slice(index)),
  }));

/** Whether a row lines up with its header. Rows that `--watch` prints later may not. */
const isInColumns = (cells: readonly string[]): boolean =>
  cells.slice(0, -1).every((text, at) => text.endsWith(' ') || cells[at + 1] === '');

/** Whether a line is a field with a long value, such as a digest or a token, that wrapping wouldn't help. */
export const isLongValue = (line: string): boolean => /^[\w ./-]{1,60}: +\S{60,}$/.test(line);
