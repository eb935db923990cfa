/** Finds kubectl's tables in printed text. */

export interface KubectlTable {
  readonly titles: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

/** A table, or the lines between two tables. */
export type TextBlock = KubectlTable | { readonly lines: readonly string[] };

/** Column titles in capitals, each after two spaces or more: `NAME    READY   STATUS`. */
const titleLine = /^[A-Z][A-Z()/%:-]*(?: [A-Z()/%:-]+)*(?: {2,}[A-Z][A-Z()/%:-]*(?: [A-Z()/%:-]+)*)+ *$/;

export function splitIntoBlocks(text: string): TextBlock[] {
  const lines = text.split('\n');
  const blocks: TextBlock[] = [];
  let plain: string[] = [];
  const endPlain = (): void => {
    while (plain.at(-1) === '') plain.pop();
    if (plain.length > 0) blocks.push({ lines: plain });
    plain = [];
  };
  for (let at = 0; at < lines.length; at++) {
    const line = lines[at] ?? '';
    const table = parseTableAt(lines, at);
    if (table) {
      endPlain();
      blocks.push(table);
      at += table.rows.length;
    } else if (line !== '' || plain.length > 0) plain.push(line);
  }
  endPlain();
  return blocks;
}

/**
 * Parses the table whose header is `lines[index]`. Returns undefined if that's no header, or no rows follow.
 */
function parseTableAt(lines: readonly string[], index: number): KubectlTable | undefined {
  const header = lines[index] ?? '';
  if (!titleLine.test(header)) return undefined;
  const starts = [...header.matchAll(/(?:^| {2,})(?=\S)/g)].map((gap) => gap.index + gap[0].length);
  const rows: (readonly string[])[] = [];
  for (let at = index + 1; at < lines.length; at++) {
    const cells = splitRow(lines[at] ?? '', starts);
    if (!cells) break;
    rows.push(cells);
  }
  return rows.length > 0 ? { titles: header.trim().split(/ {2,}/), rows } : undefined;
}

/**
 * Splits a row where the titles start. With `--watch`, a longer value can push the later cells to the right, so a row
 * that doesn't line up is split at its gaps instead.
 */
function splitRow(line: string, starts: readonly number[]): readonly string[] | undefined {
  if (!/\S {2,}\S/.test(line)) return undefined;
  const aligned = starts.slice(1).every((start) => line.length < start || line[start - 1] === ' ');
  const cells = aligned
    ? starts.map((start, index) => line.slice(start, starts[index + 1]).trim())
    : line.trim().split(/ {2,}/);
  return cells.length === starts.length ? cells : undefined;
}
