/**
 * Finds out how a text's lines are nested, from their indentation alone. A parser would give up on a fragment, a template
 * or a commented-out block, and those hold passwords too.
 */
import { cleanLine } from '@one-pod/simulator/workbench/export/pasted-text.ts';

interface Position {
  /** The line number, counted from 1. */
  readonly number: number;
  /**
   * The whole physical line. It yields several `OutlineLine`s if it has a string with escaped line breaks.
   */
  readonly whole: string;
  /** The offset in `whole` at which this `OutlineLine` ends. */
  readonly end: number;
}

export interface OutlineLine extends Position {
  /** The line's text, without its indentation and any leading comment, diff or list marker. */
  readonly code: string;
  /** The key that the line starts with, if any. `value` is the rest of the line. */
  readonly key: string | undefined;
  readonly value: string;
  /** Whether it starts an item of a list. */
  readonly isItem: boolean;
  readonly parent: OutlineLine | undefined;
  /** The keys and values of the object that the line is in. */
  readonly fields: Map<string, string>;
}

interface OpenBlock {
  readonly line: OutlineLine;
  readonly column: number;
  /**
   * Whether this line is also the parent of later lines in the same column, as in text that lost its
   * indentation.
   */
  holdsItsColumn?: boolean;
}

const COMMENT = /^(\s*)(?:#+|\/\/+|\/?\*+(?= )|\+)/;
/** Matches a Helm or Jinja statement, whose indentation means nothing. */
const STATEMENT = /^\s*\{[{%]/;
/**
 * Matches where a line starts inside a string: at an escaped line break, or at the first key of a multi-line
 * string.
 */
const IN_STRING = /(?=\\n)|(?<=["'`])(?=\w+:(?: \w+)?\\n)/;
const KEY = /^["']?([\w./-]+)["']? *:(?:\s+|$|(?=["[{]))/;

export function buildOutline(text: string): OutlineLine[] {
  const lines: OutlineLine[] = [];
  const open: OpenBlock[] = [];
  /**
   * A temporary copy of `open` for lines in strings and comments, so that they don't close the outer blocks.
   */
  let aside: OpenBlock[] | undefined;
  // Remove the NUL characters that appear when UTF-16 is decoded as UTF-8.
  for (const [index, rawLine] of text
    .replaceAll('\0', '')
    .split(/\r*\n|\r/)
    .entries()) {
    // A string can hold a whole file, with its quotes and line breaks escaped.
    const whole = cleanLine(rawLine)
      .replace(/\\{1,8}(?=["'])/g, '')
      .replace(/(?:\\{1,8}r)?\\{1,8}n/g, '\\n')
      .trimEnd();
    let end = 0;
    for (const part of whole.split(IN_STRING)) {
      const isInString = end > 0;
      end += part.length;
      const plain = part.replace(/^\\n/, '').replace(COMMENT, '$1');
      if (!/\S/.test(plain)) continue;
      aside = isInString || plain !== part || STATEMENT.test(part) ? (aside ?? [...open]) : undefined;
      lines.push(nestLine(plain, { number: index + 1, whole, end }, aside ?? open));
    }
  }
  return lines;
}

function nestLine(text: string, position: Position, open: OpenBlock[]): OutlineLine {
  const [start = '', dashes] = /^\s*((?:-(?:\s+|$))+)?/.exec(text) ?? [];
  const code = text.slice(start.length).trimEnd();
  const [head = '', key] = KEY.exec(code) ?? [];
  const indent = text.search(/\S/);
  // Count a dash as half an indent, because a list's items may be in the same column as its key.
  const column = dashes ? indent + 0.5 : indent;
  const last = open.at(-1);
  if (last?.column === column && /^[[{]?$/.test(last.line.value)) last.holdsItsColumn = true;
  const ends = ({ column: blockColumn, holdsItsColumn }: OpenBlock): boolean =>
    blockColumn > column || (blockColumn === column && (!holdsItsColumn || /^(?:[\]}]|---)/.test(code)));
  let before: OutlineLine | undefined;
  for (let top = last; top && ends(top); top = open.at(-1)) before = open.pop()?.line;
  const fields = before && !dashes && code !== '---' ? before.fields : new Map<string, string>();
  const [value, parent] = [code.slice(head.length), open.at(-1)?.line];
  const line = { ...position, code, key, value, isItem: dashes !== undefined, parent, fields };
  // A key repeats if two objects lack a `---` between them. Neither value is reliable then, so store ''.
  if (key) fields.set(key, fields.has(key) ? '' : value);
  open.push({ line, column: dashes ? start.length : column });
  return line;
}
