/**
 * Aligns text in columns like Go's tabwriter. A tab ends a cell, and the cells of neighboring lines get the same
 * width, with two spaces between columns. Source: text/tabwriter.
 */
export class TabbedText {
  #lines: string[] = [];
  #done = '';
  readonly #aligned: boolean;

  /** With `aligned: false`, the output keeps its tabs instead of being padded into columns. */
  constructor({ aligned = true }: { readonly aligned?: boolean } = {}) {
    this.#aligned = aligned;
  }

  /**
   * Writes a line, indented by two spaces per level. ESC and CR are escaped, so that they can't control a
   * terminal.
   */
  line(level: number, text: string): void {
    this.#lines.push('  '.repeat(level) + text.replaceAll('\x1b', '^[').replaceAll('\r', '\\r'));
  }

  /** Writes a line for each field that isn't undefined. */
  fields(level: number, fields: object): void {
    for (const [title, value] of Object.entries(fields))
      if (value !== undefined) this.line(level, `${title}:\t${value}`);
  }

  /** Writes a title, and the fields below it. */
  section(level: number, title: string, fields: object): void {
    this.line(level, `${title}:`);
    this.fields(level + 1, fields);
  }

  /** Writes one value per line, with the title in front of the first. */
  list(level: number, title: string, values: readonly string[]): void {
    const [first = '<none>', ...rest] = values;
    this.line(level, `${title}:\t${first}`);
    for (const value of rest) this.line(level, `\t${value}`);
  }

  /** Writes the headings, a line of dashes under each, and the rows. */
  table(level: number, headings: readonly string[], rows: readonly (readonly unknown[])[]): void {
    const dashes = headings.map((heading) => '-'.repeat(heading.length));
    for (const row of [headings, dashes, ...rows]) this.line(level, row.join('\t'));
  }

  /** Lays out the lines so far. Later lines get their own column widths. */
  flush(): void {
    const lines = this.#lines.flatMap((line) => line.split('\n'));
    this.#done += this.#aligned
      ? layOut(lines.map((line) => line.split('\t')))
      : lines.map((line) => `${line}\n`).join('');
    this.#lines = [];
  }

  toString(): string {
    this.flush();
    return this.#done;
  }
}

const PADDING = 2;

/** Pads the cells into columns. A line's last cell isn't padded, and doesn't affect any column's width. */
function layOut(lines: readonly (readonly string[])[]): string {
  const widths: number[][] = lines.map(() => []);
  const blocks = [{ from: 0, to: lines.length, column: 0 }];
  for (const { from, to, column } of blocks) {
    for (let at = from; at < to;) {
      if ((lines[at]?.length ?? 0) - 1 <= column) {
        at++;
        continue;
      }
      let end = at;
      let width = 0;
      for (; end < to && (lines[end]?.length ?? 0) - 1 > column; end++)
        width = Math.max(width, Array.from(lines[end]?.[column] ?? '').length + PADDING);
      for (let line = at; line < end; line++) (widths[line] as number[])[column] = width;
      blocks.push({ from: at, to: end, column: column + 1 });
      at = end;
    }
  }
  return lines
    .map((cells, index) => {
      const last = cells.length - 1;
      const text = cells.map((cell, column) =>
        column === last ? cell : cell + ' '.repeat((widths[index]?.[column] ?? 0) - Array.from(cell).length),
      );
      return `${text.join('')}\n`;
    })
    .join('');
}
