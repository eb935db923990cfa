/**
 * Go's templates, as far as people use them to print objects: fields, variables, `range`, `if`, `with`, pipelines and
 * the functions that kubectl has. Source: text/template; k8s.io/cli-runtime/pkg/printers/template.go.
 */
import { fromBase64, fromUtf8 } from '../api/base64-text.ts';
import { goText, goType } from '../api/go-values.ts';
import { escapeQuery } from '../api/request-text.ts';

type Node =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'jump'; readonly to: 'break' | 'continue' }
  | { readonly kind: 'print'; readonly pipeline: Pipeline }
  | {
      readonly kind: 'if' | 'range' | 'with';
      readonly pipeline: Pipeline;
      readonly body: readonly Node[];
      readonly otherwise: readonly Node[];
    };

interface Pipeline {
  /** `$i, $name := …`. */
  readonly variables: readonly string[];
  /** `$name = …` changes a variable that's declared further out. */
  readonly assigns: boolean;
  readonly commands: readonly (readonly Operand[])[];
}

type Operand =
  | { readonly kind: 'value'; readonly value: unknown }
  | { readonly kind: 'function'; readonly name: string }
  /** `.a.b`, `$x.a`, `(…).a`. */
  | { readonly kind: 'path'; readonly from: string | Pipeline; readonly fields: readonly string[] };

/** Throws an Error in Go's words. */
export function parseTemplate(text: string, allowMissingKeys = true): (data: unknown) => string {
  const nodes = new Parser(text).template();
  return (data) => new Run(data, text, allowMissingKeys).print(nodes, data);
}

/** A quoted text, a number, a variable, a field, a name, or a mark. */
const token = /\s*("(?:\\.|[^"\\])*"|`[^`]*`|-?\d+(?:\.\d+)?|\$\w*|\.(?:\w+)?|\w+|:=|[(),|=])/y;

class Parser {
  readonly #parts: string[];
  #words: string[] = [];

  constructor(text: string) {
    // A minus sign takes the white space beside an action away.
    const trimmed = text.replace(/\s*\{\{-\s/g, '{{ ').replace(/\s-\}\}\s*/g, ' }}');
    this.#parts = trimmed.split(/(\{\{(?:"(?:\\.|[^"\\])*"|`[^`]*`|[^"`}]|\}(?!\}))*\}\})/);
  }

  template(): readonly Node[] {
    const { nodes, end } = this.#nodes();
    if (end) throw new Error(`template: output:1: unexpected {{${end}}}`);
    return nodes;
  }

  /** Up to `{{end}}` or `{{else}}`. */
  #nodes(): { readonly nodes: Node[]; readonly end: string | undefined } {
    const nodes: Node[] = [];
    for (let part = this.#parts.shift(); part !== undefined; part = this.#parts.shift()) {
      if (!part.startsWith('{{')) {
        if (part.includes('{{')) throw new Error('template: output:1: unclosed action');
        if (part) nodes.push({ kind: 'text', text: part });
        continue;
      }
      if (!part.endsWith('}}')) throw new Error('template: output:1: unclosed action');
      const action = part.slice(2, -2).trim();
      if (action.startsWith('/*')) continue;
      if (action === 'end' || /^else\b/.test(action)) return { nodes, end: action };
      const [, kind] = /^(if|range|with)\b/.exec(action) ?? [];
      if (kind) nodes.push(this.#block(kind as 'if' | 'range' | 'with', action.slice(kind.length)));
      else if (action === 'break' || action === 'continue') nodes.push({ kind: 'jump', to: action });
      else nodes.push({ kind: 'print', pipeline: this.#pipelineOf(action) });
    }
    return { nodes, end: undefined };
  }

  #block(kind: 'if' | 'range' | 'with', condition: string): Node {
    if (!condition.trim()) throw new Error(`template: output:1: missing value for ${kind}`);
    const pipeline = this.#pipelineOf(condition);
    const { nodes: body, end } = this.#nodes();
    if (end === undefined) throw new Error('template: output:1: unexpected EOF');
    const [, next, rest = ''] = /^else\s+(if|with)\b(.*)$/s.exec(end) ?? [];
    if (next) return { kind, pipeline, body, otherwise: [this.#block(next as 'if' | 'with', rest)] };
    const otherwise = end === 'else' ? this.#nodes().nodes : [];
    return { kind, pipeline, body, otherwise };
  }

  #pipelineOf(text: string): Pipeline {
    this.#words = [];
    token.lastIndex = 0;
    const end = text.trimEnd().length;
    while (token.lastIndex < end) {
      const at = token.lastIndex;
      const found = token.exec(text);
      if (!found)
        throw new Error(
          `template: output:1: unexpected ${JSON.stringify(text.slice(at).trim()[0])} in command`,
        );
      // A field that follows without a space belongs to what stands before it.
      const joined = /^\.\w/.test(found[1] ?? '') && !/^\s/.test(found[0]) && at > 0;
      this.#words.push(`${joined ? '\0' : ''}${found[1]}`);
    }
    const pipeline = this.#pipeline();
    if (this.#words.length > 0)
      throw new Error(`template: output:1: unexpected ${JSON.stringify(this.#words[0])} in operand`);
    return pipeline;
  }

  #pipeline(): Pipeline {
    const assigned = this.#words.findIndex((word) => word === ':=' || word === '=');
    const assigns = this.#words[assigned] === '=';
    const variables =
      assigned < 0 ? [] : this.#words.splice(0, assigned + 1).filter((word) => word.startsWith('$'));
    const commands: Operand[][] = [[]];
    while (this.#words.length > 0 && this.#words[0] !== ')') {
      const word = this.#words.shift() as string;
      if (word === '|') commands.push([]);
      else commands.at(-1)?.push(this.#operand(word));
    }
    if (commands.some((command) => command.length === 0))
      throw new Error('template: output:1: missing value for command');
    return { variables, assigns, commands };
  }

  #operand(word: string): Operand {
    if (/^["`]/.test(word))
      return { kind: 'value', value: word.startsWith('`') ? word.slice(1, -1) : JSON.parse(word) };
    if (/^-?\d/.test(word)) return { kind: 'value', value: Number(word) };
    if (['true', 'false', 'nil'].includes(word))
      return { kind: 'value', value: word === 'nil' ? null : word === 'true' };
    if (word === '(') {
      const from = this.#pipeline();
      if (this.#words.shift() !== ')') throw new Error('template: output:1: unclosed left paren');
      return { kind: 'path', from, fields: this.#fields() };
    }
    if (word === '.' || word.startsWith('$')) return { kind: 'path', from: word, fields: this.#fields() };
    if (word.startsWith('.')) return { kind: 'path', from: '.', fields: [word.slice(1), ...this.#fields()] };
    if (!Object.hasOwn(functions, word))
      throw new Error(`template: output:1: function ${JSON.stringify(word)} not defined`);
    return { kind: 'function', name: word };
  }

  #fields(): string[] {
    const fields: string[] = [];
    while (this.#words[0]?.startsWith('\0')) fields.push((this.#words.shift() as string).slice(2));
    return fields;
  }
}

const isTrue = (value: unknown): boolean =>
  Array.isArray(value)
    ? value.length > 0
    : typeof value === 'object' && value !== null
      ? Object.keys(value).length > 0
      : Boolean(value);

const text = (value: unknown): string =>
  value === undefined || value === null ? '<no value>' : goText(value);

const typeOf = (value: unknown): string => goType(value).replace('int64', 'int');

function areEqual(a: unknown, b: unknown): boolean {
  if ((a ?? null) !== null && (b ?? null) !== null && typeof a !== typeof b)
    throw new Error(`incompatible types for comparison: ${typeOf(a)} and ${typeOf(b)}`);
  return a === b;
}

function lengthOf(value: unknown): number {
  if (value === undefined || value === null)
    throw new Error('reflect: call of reflect.Value.Type on zero Value');
  return typeof value === 'string' ? value.length : Object.keys(value).length;
}

/** `print` puts a space between two values if neither is a string. */
const sprint = (...args: unknown[]): string =>
  args
    .map(
      (arg, at) =>
        (at > 0 && typeof arg !== 'string' && typeof args[at - 1] !== 'string' ? ' ' : '') + text(arg),
    )
    .join('');

const ordered = (a: unknown, b: unknown): number => ((a as number) < (b as number) ? -1 : a === b ? 0 : 1);

/** `%s`, `%-10s`, `%d`, `%v`, `%q` and `%%`. */
const printf = (format: unknown, ...values: readonly unknown[]): string => {
  const rest = [...values];
  return String(format).replace(
    /%([-0]?)(\d{0,4})(?:\.(\d\d?))?([a-z%])/g,
    (whole, flag: string, width: string, precision: string | undefined, verb: string) => {
      if (verb === '%') return '%';
      if (rest.length === 0) return `%!${verb}(MISSING)`;
      const value = rest.shift();
      if (!'sdvqft'.includes(verb)) return whole;
      if (typeof value === { d: 'string', s: 'number' }[verb]) return `%!${verb}(${typeOf(value)}=${value})`;
      const digits = precision === undefined ? undefined : Number(precision);
      const plain = verb === 'f' ? Number(value).toFixed(digits ?? 6) : text(value).slice(0, digits);
      const shown = verb === 'q' ? JSON.stringify(plain) : plain;
      return flag === '-' ? shown.padEnd(Number(width)) : shown.padStart(Number(width), flag || ' ');
    },
  );
};

const htmlEscapes: Readonly<Record<string, string>> = {
  '<': '&lt;',
  '>': '&gt;',
  '&': '&amp;',
  '"': '&#34;',
  "'": '&#39;',
};

function itemAt(value: unknown, key: unknown): unknown {
  if (value === undefined || value === null) throw new Error('index of untyped nil');
  if (Array.isArray(value) && !(String(key) in value)) throw new Error(`index out of range: ${key}`);
  return (value as Record<string, unknown>)[String(key)];
}

const functions: Readonly<Record<string, (...args: unknown[]) => unknown>> = {
  and: (...args) => args.at(args.findIndex((arg) => !isTrue(arg))),
  or: (...args) => args.find(isTrue) ?? args.at(-1),
  not: (arg) => !isTrue(arg),
  eq: (first, ...others) => others.some((other) => areEqual(first, other)),
  ne: (a, b) => !areEqual(a, b),
  lt: (a, b) => ordered(a, b) < 0,
  le: (a, b) => ordered(a, b) <= 0,
  gt: (a, b) => ordered(a, b) > 0,
  ge: (a, b) => ordered(a, b) >= 0,
  len: lengthOf,
  index: (value, ...keys) => keys.reduce(itemAt, value),
  html: (...args) =>
    args
      .map(text)
      .join('')
      .replace(/[<>&"']/g, (char) => htmlEscapes[char] ?? char),
  urlquery: (...args) => escapeQuery(args.map(text).join('')),
  exists: (value, ...keys) =>
    keys.reduce((inner, key) => (inner as Record<string, unknown> | undefined)?.[String(key)], value) !==
    undefined,
  print: sprint,
  println: (...args) => `${args.map(text).join(' ')}\n`,
  printf,
  slice: (value, from, to) =>
    (Array.isArray(value) ? value : text(value)).slice(Number(from ?? 0), to as number | undefined),
  base64decode: (value) => fromUtf8(fromBase64(String(value))),
};

class Run {
  #variables: Readonly<Record<string, { value: unknown }>>;
  /** Nothing more is printed until the innermost `range` has seen it. */
  #jump: 'break' | 'continue' | undefined;

  readonly #text: string;
  readonly #allowMissingKeys: boolean;

  constructor(data: unknown, text: string, allowMissingKeys: boolean) {
    this.#text = text;
    this.#allowMissingKeys = allowMissingKeys;
    this.#variables = { $: { value: data } };
  }

  print(nodes: readonly Node[], dot: unknown): string {
    const outside = this.#variables;
    const printed = nodes.map((node) => (this.#jump ? '' : this.#node(node, dot))).join('');
    this.#variables = outside;
    return printed;
  }

  #node(node: Node, dot: unknown): string {
    if (node.kind === 'text') return node.text;
    if (node.kind === 'jump') {
      this.#jump = node.to;
      return '';
    }
    const value = this.#value(node.pipeline, dot);
    const [first, second] = node.pipeline.variables;
    const named = (more: Readonly<Record<string, unknown>>): void => {
      for (const [name, each] of Object.entries(more)) {
        const declared = node.pipeline.assigns && this.#variables[name];
        if (declared) declared.value = each;
        else this.#variables = { ...this.#variables, [name]: { value: each } };
      }
    };
    if (node.kind === 'print') {
      if (first === undefined) return text(value);
      named({ [first]: value });
      return '';
    }
    if (node.kind !== 'range') {
      if (first !== undefined) named({ [first]: value });
      if (!isTrue(value)) return this.print(node.otherwise, dot);
      return this.print(node.body, node.kind === 'with' ? value : dot);
    }
    const entries: [unknown, unknown][] = Array.isArray(value)
      ? value.map((item, index) => [index, item])
      : Object.entries(value ?? {}).sort(([a], [b]) => (a < b ? -1 : 1));
    if (entries.length === 0) return this.print(node.otherwise, dot);
    let printed = '';
    for (const [key, item] of entries) {
      if (second !== undefined) named({ [first as string]: key, [second]: item });
      else if (first !== undefined) named({ [first]: item });
      printed += this.print(node.body, item);
      const ends = this.#jump === 'break';
      this.#jump = undefined;
      if (ends) break;
    }
    return printed;
  }

  #value({ commands }: Pipeline, dot: unknown): unknown {
    let value: unknown;
    commands.forEach((command, index) => {
      const [first, ...rest] = command;
      const args = rest.map((operand) => this.#operand(operand, dot));
      value =
        first?.kind === 'function'
          ? this.#call(first.name, [...args, ...(index > 0 ? [value] : [])])
          : this.#operand(first as Operand, dot);
    });
    return value;
  }

  /** An error quotes the first call of the function. */
  #call(name: string, args: readonly unknown[]): unknown {
    try {
      return functions[name]?.(...args);
    } catch (error) {
      const call = new RegExp(`\\b${name}\\b[^|)}]*?(?=\\s*[|)}])`).exec(this.#text);
      throw new Error(
        `template: output:1:${call?.index}: executing "output" at <${call?.[0]}>: error calling ${name}: ${(error as Error).message}`,
      );
    }
  }

  #operand(operand: Operand, dot: unknown): unknown {
    if (operand.kind === 'value') return operand.value;
    if (operand.kind === 'function') return functions[operand.name]?.();
    const { from, fields } = operand;
    if (typeof from === 'string' && from !== '.' && !(from in this.#variables))
      throw new Error(`template: output:1: undefined variable ${JSON.stringify(from)}`);
    let value =
      typeof from === 'string' ? (from === '.' ? dot : this.#variables[from]?.value) : this.#value(from, dot);
    const path = `.${fields.join('.')}`;
    const fault = (why: string): Error => {
      const column = this.#text.indexOf(path) + Math.max(0, path.indexOf('.', 1));
      return new Error(`template: output:1:${column}: executing "output" at <${path}>: ${why}`);
    };
    for (const field of fields) {
      if ((typeof value !== 'object' && value !== undefined) || Array.isArray(value))
        throw fault(`can't evaluate field ${field} in type interface {}`);
      value = (value as Readonly<Record<string, unknown>> | null | undefined)?.[field];
      if (value === undefined && !this.#allowMissingKeys)
        throw fault(`map has no entry for key ${JSON.stringify(field)}`);
    }
    return value;
  }
}
