/**
 * kubectl's JSONPath dialect: text with `{…}` in it, `{range …}…{end}`, fields, indexes, slices, unions, filters,
 * wildcards and recursive descent. Parsed once, then run on an object.
 * Source: k8s.io/client-go/util/jsonpath, `parser.go` and `jsonpath.go`.
 */

import { controlEscapes } from '../../api/encoding/control-escapes.ts';
import { goJson, goText, goType, sortedKeys } from '../../api/encoding/go-values.ts';
import { isJsonObject } from '../../api/object.ts';
import { CommandError } from '../errors/errors.ts';

/** One step of a path, such as `.name` or `[0]`. It maps the current list of values to a new list. */
type Step =
  | { readonly kind: 'field'; readonly name: string }
  | { readonly kind: 'literal'; readonly value: string | number | boolean }
  | {
      readonly kind: 'slice';
      readonly from?: number | undefined;
      readonly to?: number | undefined;
      readonly single: boolean;
      readonly step?: number | undefined;
    }
  | { readonly kind: 'filter'; readonly left: Path; readonly operator: string; readonly right?: Path }
  | { readonly kind: 'union'; readonly paths: readonly Path[] }
  /** A field name without its leading dot. It parses, but fails when it's evaluated. */
  | { readonly kind: 'identifier'; readonly name: string }
  | { readonly kind: 'wildcard' | 'recursive' };

type Path = readonly Step[];

type Node =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'path'; readonly path: Path }
  /** An `{end}` without a range. It parses, but fails when it's evaluated. */
  | { readonly kind: 'end' }
  | { readonly kind: 'range'; readonly path: Path; readonly body: readonly Node[] };

/**
 * A parsed JSONPath template. For a syntax error, the constructor throws a CommandError with kubectl's
 * message.
 */
export class JsonPath {
  readonly #nodes: readonly Node[];
  readonly #allowMissingKeys: boolean;

  constructor(template: string, options: { readonly allowMissingKeys: boolean }) {
    this.#nodes = parseTemplate(template);
    this.#allowMissingKeys = options.allowMissingKeys;
  }

  /** Evaluates the template on an object, and returns a list of values for each part of the template. */
  find(object: unknown): unknown[][] {
    return this.#run(this.#nodes, object);
  }

  /** What `-o jsonpath=…` prints. */
  print(object: unknown): string {
    return this.find(object)
      .map((values) => values.map(textOf).join(' '))
      .join('');
  }

  #run(nodes: readonly Node[], current: unknown): unknown[][] {
    return nodes.flatMap((node) => {
      if (node.kind === 'text') return [[node.text]];
      if (node.kind === 'end') throw new CommandError('not in range, nothing to end');
      const results = this.#walk([current], node.path);
      return node.kind === 'path' ? [results] : results.flatMap((value) => this.#run(node.body, value));
    });
  }

  #walk(values: readonly unknown[], path: Path): unknown[] {
    return path.reduce<unknown[]>((current, step) => this.#step(current, step), [...values]);
  }

  #step(values: unknown[], step: Step): unknown[] {
    switch (step.kind) {
      case 'literal':
        return [step.value];
      case 'identifier':
        throw new CommandError(`unrecognized identifier ${step.name}`);
      case 'field':
        return this.#field(values, step.name);
      case 'wildcard':
        return values.flatMap(children);
      case 'recursive':
        return values.flatMap(descendants);
      case 'union':
        return step.paths.flatMap((path) => this.#walk(values, path));
      case 'slice':
        return values.flatMap((value) => (value == null ? [] : slice(value, step)));
      case 'filter':
        return values.flatMap((value) => (value == null ? [] : this.#filter(value, step)));
    }
  }

  #field(values: unknown[], name: string): unknown[] {
    const results = values.flatMap((value) =>
      isJsonObject(value) && Object.hasOwn(value, name) ? [value[name]] : [],
    );
    if (results.length === 0 && !this.#allowMissingKeys) throw new CommandError(`${name} is not found`);
    return results;
  }

  #filter(value: unknown, step: Step & { kind: 'filter' }): unknown[] {
    if (!Array.isArray(value))
      throw new CommandError(`${goText(value)} is not array or slice and cannot be filtered`);
    return value.filter((item) => {
      const left = this.#walk([item], step.left);
      if (!step.right) return left.length > 0;
      if (left.length === 0) return false;
      const right = this.#walk([item], step.right);
      if (right.length === 0) return false;
      if (left.length > 1 || right.length > 1)
        throw new CommandError('can only compare one element at a time');
      return compare(left[0], step.operator, right[0]);
    });
  }
}

/** Normalizes `name`, `.name` or `{name}` to `{.name}`. Source: kubectl `RelaxedJSONPathExpression`. */
export function normalizeJsonPath(expression: string): string {
  if (expression === '') return '';
  const part = /^\{\.?([^{}]+)\}$|^\.?([^{}]+)$/.exec(expression);
  if (!part) {
    throw new CommandError(
      "unexpected path string, expected a 'name1.name2' or '.name1.name2' or '{name1.name2}' or '{.name1.name2}'",
    );
  }
  return `{.${part[1] ?? part[2]}}`;
}

function textOf(value: unknown): string {
  if (value === null) return 'null';
  return typeof value === 'object' ? goJson(value, '', true) : goText(value);
}

function children(value: unknown): unknown[] {
  if (Array.isArray(value)) return value;
  return isJsonObject(value) ? sortedKeys(value).map((key) => value[key]) : [];
}

function descendants(value: unknown): unknown[] {
  const below = children(value);
  return below.length === 0 ? [] : [value, ...below.flatMap(descendants)];
}

function slice(value: unknown, step: Step & { kind: 'slice' }): unknown[] {
  if (!Array.isArray(value)) throw new CommandError(`${goType(value)} is not array or slice`);
  const { length } = value;
  let from = step.from ?? 0;
  let to = step.single ? from + 1 : (step.to ?? length);
  if (from < 0) from += length;
  if (to < 0 || (to === 0 && step.single)) to += length;
  if (from === to) return [];
  if (from >= length || from < 0)
    throw new CommandError(`array index out of bounds: index ${from}, length ${length}`);
  if (to > length || to < 0)
    throw new CommandError(`array index out of bounds: index ${to - 1}, length ${length}`);
  if (from > to) throw new CommandError(`starting index ${from} is greater than ending index ${to}`);
  const every = step.step ?? 1;
  if (every <= 0) throw new CommandError(`step must be > 0`);
  return value.slice(from, to).filter((_, index) => index % every === 0);
}

const comparisons: Readonly<Record<string, (a: string | number, b: string | number) => boolean>> = {
  '==': (a, b) => a === b,
  '!=': (a, b) => a !== b,
  '<': (a, b) => a < b,
  '>': (a, b) => a > b,
  '<=': (a, b) => a <= b,
  '>=': (a, b) => a >= b,
};

function compare(left: unknown, operator: string, right: unknown): boolean {
  if (typeof left !== typeof right) throw new CommandError('incompatible types for comparison');
  const comparison = comparisons[operator];
  if (!comparison) throw new CommandError(`unrecognized filter operator ${operator}`);
  return comparison(left as string | number, right as string | number);
}

function parseTemplate(template: string): Node[] {
  const root: Node[] = [];
  const open: Node[][] = [root];
  let at = 0;
  while (at < template.length) {
    const brace = template.indexOf('{', at);
    const top = open.at(-1) as Node[];
    if (brace !== at) {
      top.push({ kind: 'text', text: template.slice(at, brace < 0 ? undefined : brace) });
      if (brace < 0) break;
    }
    const parser = new ActionParser(template, brace + 1);
    const { range, end, path } = parser.action();
    at = parser.at;
    if (end) {
      if (open.length === 1) top.push({ kind: 'end' });
      else open.pop();
    } else if (range) {
      const body: Node[] = [];
      top.push({ kind: 'range', path, body });
      open.push(body);
    } else top.push({ kind: 'path', path });
  }
  // Without its `{end}`, the body of a range runs once more, on what's outside the range.
  for (let body = open.pop(); body; body = open.pop()) open.at(-1)?.push(...body);
  return root;
}

/** Parses one `{…}` action, or a path without braces, such as one side of a filter. */
class ActionParser {
  at: number;
  readonly #text: string;

  constructor(text: string, at = 0) {
    this.#text = text;
    this.at = at;
  }

  action(): { range: boolean; end: boolean; path: Path } {
    const word = /^\s*(range|end)(?![\w-])/.exec(this.#text.slice(this.at))?.[0] ?? '';
    this.at += word.length;
    const path = this.path('}');
    return { range: word.endsWith('range'), end: word.endsWith('end'), path };
  }

  /** Parses steps up to `close`, or to the end of the text if `close` is omitted. */
  path(close?: '}'): Path {
    const path: Step[] = [];
    for (;;) {
      const char = this.#text[this.at];
      if (char === '\n' || char === '\r') throw new CommandError('unclosed action');
      if (char === undefined) {
        if (close) throw new CommandError('unclosed action');
        return path;
      }
      if (char === close) {
        this.at++;
        return path;
      }
      path.push(...this.#step(char));
    }
  }

  #step(char: string): Step[] {
    const text = this.#text;
    if (/[\s@$]/.test(char)) {
      this.at++;
      return [];
    }
    if (char === '[') return this.#brackets();
    if (char === '"' || char === "'") return [{ kind: 'literal', value: this.#quote(char) }];
    if (text.startsWith('..', this.at)) {
      // The second dot also starts the field that follows.
      const hasField = /[\w*]/.test(text[this.at + 2] ?? '');
      this.at += hasField ? 1 : 2;
      return [{ kind: 'recursive' }, ...(hasField ? this.#field() : [])];
    }
    if (char === '.') return this.#field();
    const number = /^[-+]?\d+(\.\d+)?/.exec(text.slice(this.at))?.[0];
    if (number) {
      this.at += number.length;
      return [{ kind: 'literal', value: Number(number) }];
    }
    const word = /^[\p{L}\p{N}_][^\s.,[\]$@{}]*/u.exec(text.slice(this.at))?.[0];
    if (!word) throw new CommandError(`unrecognized character in action: ${formatCodePoint(char)}`);
    this.at += word.length;
    if (word !== 'true' && word !== 'false') return [{ kind: 'identifier', name: word }];
    return [{ kind: 'literal', value: word === 'true' }];
  }

  #field(): Step[] {
    this.at++;
    const raw = /^(?:\\.|[^\s.,[\]$@{}])*/s.exec(this.#text.slice(this.at))?.[0] ?? '';
    this.at += raw.length;
    return [raw === '*' ? { kind: 'wildcard' } : { kind: 'field', name: raw.replace(/\\(.)/gs, '$1') }];
  }

  #quote(mark: string): string {
    const from = this.at;
    for (this.at++; this.#text[this.at] !== mark; this.at++) {
      if (this.at >= this.#text.length) throw new CommandError('unterminated quoted string');
      if (this.#text[this.at] === '\\') this.at++;
    }
    this.at++;
    return unquote(this.#text.slice(from + 1, this.at - 1));
  }

  #brackets(): Step[] {
    if (this.#text.startsWith('[?(', this.at)) return [this.#filter()];
    const end = this.#text.slice(this.at).search(/[\]\n]|$/) + this.at;
    if (this.#text[end] !== ']') throw new CommandError('unterminated array');
    const inside = this.#text.slice(this.at + 1, end);
    this.at = end + 1;
    const parts = inside.split(',');
    if (parts.length > 1)
      return [{ kind: 'union', paths: parts.map((part) => parsePath(`[${part.trim()}]`)) }];
    // A quoted key is parsed as a path, so `['a.b']` means `.a.b` unless the dot is escaped.
    const key = /^'([^']*)'$/.exec(inside);
    if (key) return [...parsePath(`.${key[1]}`)];
    return [parseSlice(inside)];
  }

  /** Parses a `[?(…)]` filter. It ends at the first `)` outside of its first quoted string. */
  #filter(): Step {
    const rest = this.#text.slice(this.at + '[?('.length);
    const filter = /^[^"')\n]*(?:(["'])(?:(?<=\\)\1|(?!\1).)*(?<!\\)\1[^)\n]*)?(?=\))/.exec(rest)?.[0];
    if (filter === undefined) throw new CommandError('unterminated filter');
    if (rest[filter.length + 1] !== ']') throw new CommandError('unclosed array expect ]');
    this.at += filter.length + '[?()]'.length;
    return parseFilter(filter.trim());
  }
}

const parsePath = (text: string): Path => new ActionParser(text).path();

/** Parses an array index or slice, such as `0`, `-1`, `1:3`, `::2` or `*`. */
function parseSlice(text: string): Step {
  if (text === '*') return { kind: 'slice', single: false };
  const index = /^(-?\d*)(:-?\d*)?(:-?\d*)?$/.exec(text);
  if (!index) throw new CommandError(`invalid array index ${text}`);
  const [from, to, step] = index.slice(1).map((part = '') => {
    const digits = part.replace(':', '');
    if (digits === '-') throw new CommandError(`array index ${digits} is not a number`);
    return digits ? Number(digits) : undefined;
  });
  return { kind: 'slice', single: index[2] === undefined, from, to, step };
}

function parseFilter(text: string): Step {
  const part = /^([^!<>=]+)([!<>=]+)(.+?)$/s.exec(text);
  if (!part) return { kind: 'filter', left: parsePath(text), operator: 'exists' };
  const [, left = '', operator = '', right = ''] = part;
  return { kind: 'filter', left: parsePath(left), operator, right: parsePath(right) };
}

const unquote = (text: string): string =>
  text.replace(/\\(u[0-9a-fA-F]{4}|x[0-9a-fA-F]{2}|.)/gs, (_, code: string) =>
    code.length > 1
      ? String.fromCharCode(Number.parseInt(code.slice(1), 16))
      : (controlEscapes[code] ?? code),
  );

/** A character as Go's `%#U` prints it. */
export const formatCodePoint = (char: string): string =>
  `U+${(char.codePointAt(0) as number).toString(16).toUpperCase().padStart(4, '0')} '${char}'`;
