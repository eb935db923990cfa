/**
 * Finds out how a text's lines are nested, from their indentation alone. A parser would give up on a fragment, a template
 * or a commented-out block, and those hold passwords too.
 */
import { cleanLine } from '../../engine/workbench/export/pasted-text.ts';

interface Position {
  /** Counted from 1. */
  readonly number: number;
  /** The text's line. It has several Lines if a string in it has escaped line breaks. */
  readonly whole: string;
  /** Where this Line ends in `whole`. */
  readonly end: number;
}

export interface Line extends Position {
  /** Without its indentation, and without the marks of a comment, a diff or a list's item. */
  readonly code: string;
  /** The key that the line starts with, and what follows it. Without a key, all of the line is its value. */
  readonly key: string | undefined;
  readonly value: string;
  /** Whether it starts an item of a list. */
  readonly isItem: boolean;
  readonly parent: Line | undefined;
  /** The keys and values of the object that the line is in. */
  readonly fields: Map<string, string>;
}

interface Open {
  readonly line: Line;
  readonly column: number;
  /** Whether it's also the parent of lines that aren't indented further, as in text that lost its indentation. */
  holdsItsColumn?: boolean;
}

const COMMENT = /^(\s*)(?:#+|\/\/+|\/?\*+(?= )|\+)/;
/** A statement of Helm or Jinja can stand in any column. */
const STATEMENT = /^\s*\{[{%]/;
/** Where a line starts inside a string: at an escaped line break, or at the first key of a string that has one. */
const IN_STRING = /(?=\\n)|(?<=["'`])(?=\w+:(?: \w+)?\\n)/;
const KEY = /^["']?([\w./-]+)["']? *:(?:\s+|$|(?=["[{]))/;

export function outlineOf(text: string): Line[] {
  const lines: Line[] = [];
  const open: Open[] = [];
  /** What's open inside a string or a run of comments. They don't end the blocks around them. */
  let aside: Open[] | undefined;
  // UTF-16 that was misread has zeros.
  for (const [index, own] of text
    .replaceAll('\0', '')
    .split(/\r*\n|\r/)
    .entries()) {
    // A string can hold a whole file, with its quotes and line breaks escaped.
    const whole = cleanLine(own)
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
      lines.push(place(plain, { number: index + 1, whole, end }, aside ?? open));
    }
  }
  return lines;
}

function place(text: string, position: Position, open: Open[]): Line {
  const [start = '', dashes] = /^\s*((?:-(?:\s+|$))+)?/.exec(text) ?? [];
  const code = text.slice(start.length).trimEnd();
  const [head = '', key] = KEY.exec(code) ?? [];
  const indent = text.search(/\S/);
  // A list may have its dashes right below its key.
  const column = dashes ? indent + 0.5 : indent;
  const last = open.at(-1);
  if (last?.column === column && /^[[{]?$/.test(last.line.value)) last.holdsItsColumn = true;
  const ends = ({ column: own, holdsItsColumn }: Open): boolean =>
    own > column || (own === column && (!holdsItsColumn || /^(?:[\]}]|---)/.test(code)));
  let before: Line | undefined;
  for (let top = last; top && ends(top); top = open.at(-1)) before = open.pop()?.line;
  const fields = before && !dashes && code !== '---' ? before.fields : new Map<string, string>();
  const [value, parent] = [code.slice(head.length), open.at(-1)?.line];
  const line = { ...position, code, key, value, isItem: dashes !== undefined, parent, fields };
  // Without a `---` between two objects, a key comes twice. Then neither value is certain.
  if (key) fields.set(key, fields.has(key) ? '' : value);
  open.push({ line, column: dashes ? start.length : column });
  return line;
}
