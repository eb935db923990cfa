/**
 * A fast parser for the block-style YAML that kubectl prints. It uses indentation to skip unneeded fields,
 * and leaves anything unusual to `readYaml`. See docs/decisions/094-reading-a-cluster-export.md.
 */
import { readYaml } from '../../api/go-yaml/read-yaml.ts';
import { scalarValue } from '../../api/go-yaml/scalars.ts';
import { exportKinds, type Kinds } from './fields.ts';
import { type Fields, isList, type Shape, shapeOfField } from './shape.ts';

const SPACE = 32;
const plainKey = /[A-Za-z][\w./-]*(?=:(?: |$))/y;

/** The shape of an object whose fields are all needed, at every depth. */
export const allFields: Fields = {
  get '*'() {
    return allFields;
  },
};

export function indentOf(line: string): number {
  let indent = 0;
  while (line.charCodeAt(indent) === SPACE) indent++;
  return indent;
}

export const isDash = (line: string, at: number): boolean =>
  line[at] === '-' && (line.length === at + 1 || line[at + 1] === ' ');

/** Whether a line is blank or a comment. */
export const isBlankOrComment = (line: string, indent: number): boolean =>
  indent === line.length || line[indent] === '#';

/** Parses one object's fields that `kinds` lists. Returns undefined if the full parser is needed. */
export function readKubectlYaml(lines: readonly string[], kinds: Kinds = exportKinds): unknown {
  const indent = indentOf(lines[0] ?? '');
  const start = `${' '.repeat(indent)}kind: `;
  const kind = kinds.get(lines.find((line) => line.startsWith(start))?.slice(start.length) ?? '');
  if (!kind) return undefined;
  try {
    return new BlockParser(lines).map(0, lines.length, indent, kind.fields);
  } catch {
    return undefined;
  }
}

/**
 * Parses block-style YAML. Its methods read the lines from `from` up to `to`, and throw on unsupported
 * syntax.
 */
class BlockParser {
  readonly #lines: readonly string[];
  /**
   * Each line's indentation. It's Infinity for blank lines and comments, so that they belong to the value
   * above.
   */
  readonly #indents: readonly number[];

  constructor(lines: readonly string[]) {
    this.#lines = lines;
    this.#indents = lines.map((line) => {
      const indent = indentOf(line);
      return isBlankOrComment(line, indent) ? Infinity : indent;
    });
  }

  map(from: number, to: number, indent: number, fields: Fields): unknown {
    const map: Record<string, unknown> = {};
    for (let at = from, end = from; at < to; at = end) {
      const key = this.#key(at, indent);
      if (key === undefined) throw new Error('not a plain key');
      do end = this.#next(end, to, indent);
      while (end < to && isDash(this.#line(end), indent));
      const shape = shapeOfField(fields, key);
      if (shape) map[key] = this.#value(at, end, indent + key.length + 2, indent, shape);
    }
    return map;
  }

  #list(from: number, to: number, indent: number, shape: Shape): unknown {
    const list: unknown[] = [];
    for (let at = from, end = from; at < to; at = end) {
      if (!isDash(this.#line(at), indent)) throw new Error('not an item');
      end = this.#next(at, to, indent);
      const isMap = typeof shape !== 'string' && !isList(shape) && this.#key(at, indent + 2) !== undefined;
      list.push(
        isMap ? this.map(at, end, indent + 2, shape) : this.#value(at, end, indent + 2, indent, shape),
      );
    }
    return list;
  }

  /** The value that starts at `column`, after a key or a dash at `indent`. */
  #value(from: number, to: number, column: number, indent: number, shape: Shape): unknown {
    const first = this.#line(from).slice(column);
    if (first === '' && to > from + 1 && typeof shape !== 'string') {
      const inner = indentOf(this.#line(from + 1));
      if (shape === allFields && isDash(this.#line(from + 1), inner))
        return this.#list(from + 1, to, inner, shape);
      return isList(shape) ? this.#list(from + 1, to, inner, shape[0]) : this.map(from + 1, to, inner, shape);
    }
    const text = this.#unfolded(first, from, to);
    if (text === '{}') return {};
    if (/^[\w/]/.test(text) && !/:\s|\s#|:$/.test(text)) return scalarValue(text, undefined, true);
    if (/^"[^"\\]*"$/.test(text)) return text.slice(1, -1);
    if (/^'(?:[^']|'')*'$/.test(text)) return text.slice(1, -1).replaceAll("''", "'");
    const entry = [`${' '.repeat(indent)}value: ${first}`, ...this.#lines.slice(from + 1, to), ''];
    return (readYaml(entry.join('\n')).value as { value: unknown }).value;
  }

  /** Joins the lines of a folded value with spaces. Returns '' if a line is blank or a comment. */
  #unfolded(first: string, from: number, to: number): string {
    let text = first.trimEnd();
    for (let at = from + 1; at < to; at++) {
      if (this.#indents[at] === Infinity) return '';
      text += ` ${this.#line(at).trim()}`;
    }
    return text;
  }

  /** The next line with this indentation. */
  #next(from: number, to: number, indent: number): number {
    let at = from + 1;
    while (at < to && (this.#indents[at] ?? 0) > indent) at++;
    if (at < to && this.#indents[at] !== indent) throw new Error('uneven indentation');
    return at;
  }

  #key(at: number, indent: number): string | undefined {
    plainKey.lastIndex = indent;
    return plainKey.exec(this.#line(at))?.[0];
  }

  #line(at: number): string {
    return this.#lines[at] ?? '';
  }
}
