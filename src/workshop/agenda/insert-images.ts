/** Adds the Markdown for new images to an agenda's YAML, at the cursor, and keeps the rest as it was typed. */
import { isMap, isScalar, isSeq, type Node, parseDocument, type Scalar, type YAMLMap } from 'yaml';
import { parseMarkdown } from './markdown.ts';
import { END } from './subjects.ts';

export interface TextEdit {
  readonly from: number;
  readonly to: number;
  readonly insert: string;
}

/** Returns an image's Markdown, with a description made from its name: `![Our cluster](our-cluster.png)`. */
export function formatImage(name: string): string {
  const words = name.replace(/\.[^.]*$/, '').replace(/[-_]+/g, ' ');
  return `![${words.charAt(0).toUpperCase()}${words.slice(1)}](${name})`;
}

/**
 * Puts a line of Markdown into the `slide` or `handout` at the cursor. If the cursor's row has no `slide`, the
 * line gets a row of its own.
 */
export function insertImages(text: string, cursor: number, line: string): TextEdit {
  const document = parseDocument(text);
  const rows = document.errors.length === 0 ? document.get('rows') : undefined;
  const maps = isSeq(rows) ? rows.items.filter((item) => isMap(item)) : [];
  const row = maps.findLast((each) => lineStart(text, startOf(each)) <= cursor) ?? maps[0];
  if (!row || !isSeq(rows)) return insertAt(cursor, line);

  const [slide, handout] = [row.get('slide', true), row.get('handout', true)];
  const isInHandout =
    isScalar(handout) &&
    typeof handout.value !== 'boolean' &&
    lineStart(text, startOf(handout)) <= cursor &&
    cursor <= endOf(text, handout);
  const field = isInHandout ? handout : slide;
  if (isScalar(field)) return addToField(text, cursor, line, row, field);

  if (rows.flow) return insertAt(startOf(row), `{ slide: "${line}", handout: true, minutes: 1 }, `);
  const dash = text.lastIndexOf('-', startOf(row));
  const indent = ' '.repeat(dash - lineStart(text, dash));
  const newRow = ['- slide: |', `    ${line}`, '  handout: true', '  minutes: 1']
    .map((each) => indent + each)
    .join('\n');
  return row.get('show') === END.id || cursor < lineStart(text, dash)
    ? insertAt(lineStart(text, dash), `${newRow}\n`)
    : insertAt(lineEnd(text, endOf(text, row)), `\n${newRow}`);
}

function addToField(text: string, cursor: number, line: string, row: YAMLMap, field: Scalar): TextEdit {
  const [from, to] = [startOf(field), Math.max(startOf(field), endOf(text, field))];
  const markdown = field.source ?? '';
  if (field.type === 'BLOCK_LITERAL' && markdown.trim()) {
    const firstLine = lineEnd(text, from) + 1;
    const indent = /^ *(?=\S)/m.exec(text.slice(firstLine))?.[0] ?? '';
    const typedBefore = text.slice(firstLine, cursor);
    if (cursor < firstLine || cursor > to) return insertAt(to, `\n\n${indent}${line}`);
    if (!typedBefore.trim()) return insertAt(firstLine, `${indent}${line}\n\n`);
    const lastLine = findBlockEnd(markdown, countLines(typedBefore.trimEnd()));
    const at = firstLine + text.slice(firstLine, to).split('\n', lastLine).join('\n').length;
    return insertAt(at, `\n\n${indent}${line}`);
  }
  const longer = `${markdown}\n\n${line}`.trim();
  const space = text[from - 1] === ':' ? ' ' : '';
  // A block of lines can't be inside braces, or be followed by a comment.
  if (row.flow || text.slice(to, lineEnd(text, to)).trim())
    return { from, to, insert: `${space}${JSON.stringify(longer)}` };
  const indent = ' '.repeat(startOf(row) - lineStart(text, startOf(row)) + 2);
  return { from, to, insert: `${space}|\n${longer.replace(/^(?=.)/gm, indent)}` };
}

/**
 * Returns the last line of the Markdown block that has this line, so that an image doesn't split a table or
 * land inside code. Lines count from 1.
 */
function findBlockEnd(markdown: string, line: number): number {
  let source = '';
  for (const { raw } of parseMarkdown(markdown)) {
    source += raw;
    if (countLines(source.trimEnd()) >= line) break;
  }
  return countLines(source.trimEnd());
}

const insertAt = (at: number, insert: string): TextEdit => ({ from: at, to: at, insert });
const countLines = (text: string): number => text.split('\n').length;
const startOf = (node: Node): number => node.range?.[0] ?? 0;
/** Returns the offset after a node's last visible character. */
const endOf = (text: string, node: Node): number => text.slice(0, node.range?.[1]).trimEnd().length;
const lineStart = (text: string, at: number): number => text.slice(0, at).lastIndexOf('\n') + 1;
const lineEnd = (text: string, at: number): number => `${text}\n`.indexOf('\n', at);
