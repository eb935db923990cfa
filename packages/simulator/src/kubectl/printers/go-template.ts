/**
 * Runs Go templates for `-o go-template`. Supports fields, variables, `range`, `if`, `with`, named templates,
 * pipelines and kubectl's functions.
 * Source: text/template; k8s.io/cli-runtime/pkg/printers/template.go.
 */

import { escapeQuery } from '../../api/client/request-text.ts';
import { fromBase64, textOrBytes } from '../../api/encoding/base64-text.ts';
import { goText, goType } from '../../api/encoding/go-values.ts';
import { readBase64 } from '../../api/go-json/own-forms.ts';
import { ownValue } from '../../api/own-value.ts';
import {
  MAIN_TEMPLATE,
  type Node,
  type Operand,
  type Pipeline,
  TemplateParser,
  type Templates,
} from './go-template-parser.ts';

/**
 * Parses a template, and returns a function that runs it. Parsing and running both throw Errors with Go's
 * messages. Output from before a failure is still written.
 */
export function parseTemplate(
  text: string,
  allowMissingKeys = true,
): (data: unknown, write: (text: string) => void) => void {
  const templates = new TemplateParser(text, Object.keys(functions)).parse();
  return (data, write) =>
    new TemplateCall({ text, templates, allowMissingKeys, write }, MAIN_TEMPLATE, data, 0).start();
}

const isTrue = (value: unknown): boolean =>
  typeof value === 'object' && value !== null ? Object.keys(value).length > 0 : Boolean(value);

const text = (value: unknown): string =>
  value === undefined || value === null ? '<no value>' : goText(value);

const joined = (args: readonly unknown[]): string => args.map(text).join('');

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

/** The template function `print`, which puts a space between two values if neither is a string. */
const sprint = (...args: unknown[]): string =>
  args
    .map(
      (arg, at) =>
        (at > 0 && typeof arg !== 'string' && typeof args[at - 1] !== 'string' ? ' ' : '') + text(arg),
    )
    .join('');

const compare = (a: unknown, b: unknown): number => ((a as number) < (b as number) ? -1 : a === b ? 0 : 1);

/**
 * The template function `printf`. Supports `%s`, `%d`, `%v`, `%q`, `%f`, `%t` and `%%`, with width and
 * precision.
 */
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

const fieldOf = (value: unknown, key: unknown): unknown => ownValue(Object(value), String(key));

function itemAt(value: unknown, key: unknown): unknown {
  if (value === undefined || value === null) throw new Error('index of untyped nil');
  if (Array.isArray(value) && !(String(key) in value)) throw new Error(`index out of range: ${key}`);
  return fieldOf(value, key);
}

const functions: Readonly<Record<string, (...args: unknown[]) => unknown>> = {
  and: (...args) => args.at(args.findIndex((arg) => !isTrue(arg))),
  or: (...args) => args.find(isTrue) ?? args.at(-1),
  not: (arg) => !isTrue(arg),
  eq: (first, ...others) => others.some((other) => areEqual(first, other)),
  ne: (a, b) => !areEqual(a, b),
  lt: (a, b) => compare(a, b) < 0,
  le: (a, b) => compare(a, b) <= 0,
  gt: (a, b) => compare(a, b) > 0,
  ge: (a, b) => compare(a, b) >= 0,
  len: lengthOf,
  index: (value, ...keys) => keys.reduce(itemAt, value),
  html: (...args) => joined(args).replace(/[<>&"']/g, (char) => htmlEscapes[char] ?? char),
  urlquery: (...args) => escapeQuery(joined(args)),
  exists: (value, ...keys) => keys.reduce(fieldOf, value) !== undefined,
  print: sprint,
  println: (...args) => `${args.map(text).join(' ')}\n`,
  printf,
  slice: (value, from, to) =>
    (Array.isArray(value) ? value : text(value)).slice(Number(from ?? 0), to as number | undefined),
  base64decode: (value) => {
    const { bare, error } = readBase64(String(value));
    if (error) throw new Error(`base64 decode failed: ${error.message}`);
    return textOrBytes(fromBase64(bare));
  },
};

function* countTo(end: number): Generator<[number, number]> {
  for (let each = 0; each < end; each++) yield [each, each];
}

interface TemplateContext {
  readonly text: string;
  readonly templates: Templates;
  readonly allowMissingKeys: boolean;
  write(text: string): void;
}

/** The limit on nested template calls. Go allows 100,000, which would overflow JavaScript's stack. */
const DEPTH_MAX = 400;

/** One call of a template. It doesn't see its caller's variables. */
class TemplateCall {
  readonly #context: TemplateContext;
  readonly #name: string;
  readonly #depth: number;
  #variables: Readonly<Record<string, { value: unknown }>>;
  /** A pending `break` or `continue`. Nodes are skipped until the innermost `range` handles it. */
  #jump: 'break' | 'continue' | undefined;
  /** The offset of the current `{{…}}` action in the template's text, for error messages. */
  #at = 0;

  constructor(context: TemplateContext, name: string, data: unknown, depth: number) {
    this.#context = context;
    this.#name = name;
    this.#depth = depth;
    this.#variables = { $: { value: data } };
  }

  start(): void {
    this.#print(this.#context.templates.get(this.#name) ?? [], this.#variables.$?.value);
  }

  #print(nodes: readonly Node[], dot: unknown): void {
    const outside = this.#variables;
    for (const node of nodes) if (!this.#jump) this.#runNode(node, dot);
    this.#variables = outside;
  }

  #error(at: number, quoted: string, why: string): Error {
    const lines = this.#context.text.slice(0, at).split('\n');
    const place = `${MAIN_TEMPLATE}:${lines.length}:${lines.at(-1)?.length}`;
    return new Error(`template: ${place}: executing ${JSON.stringify(this.#name)} at <${quoted}>: ${why}`);
  }

  /**
   * Builds an error about a field path in the current action. Go points at the path's second field, if there
   * is one.
   */
  #errorAt(path: string, why: string): Error {
    return this.#error(
      this.#context.text.indexOf(path, this.#at) + Math.max(0, path.indexOf('.', 1)),
      path,
      why,
    );
  }

  #invoke({ name, pipeline, at }: Node & { kind: 'template' }, dot: unknown): void {
    const quoted = JSON.stringify(name);
    const action = `{{template ${quoted}${pipeline ? ` ${pipeline.text}` : ''}}}`;
    const error = (why: string): Error =>
      this.#error(at + this.#context.text.slice(at).search(/["`]/), action, why);
    if (!this.#context.templates.has(name)) throw error(`template ${quoted} not defined`);
    if (this.#depth === DEPTH_MAX) throw error(`exceeded maximum template depth (${DEPTH_MAX})`);
    new TemplateCall(
      this.#context,
      name,
      pipeline && this.#evaluatePipeline(pipeline, dot),
      this.#depth + 1,
    ).start();
  }

  #entries(value: unknown, { text: source = '' }: Pipeline): Iterable<readonly [unknown, unknown]> {
    if (Array.isArray(value)) return value.entries();
    if (Number.isInteger(value)) return countTo(value as number);
    if (typeof (value ?? {}) === 'object')
      return Object.entries(value ?? {}).sort(([a], [b]) => (a < b ? -1 : 1));
    const last = source.split(/\s/).at(-1) ?? '';
    throw this.#errorAt(last, `range can't iterate over ${text(value)}`);
  }

  #runNode(node: Node, dot: unknown): void {
    this.#at = node.at;
    if (node.kind === 'text') this.#context.write(node.text);
    else if (node.kind === 'jump') this.#jump = node.to;
    else if (node.kind === 'template') this.#invoke(node, dot);
    else this.#evaluate(node, dot);
  }

  #evaluate(node: Node & { kind: 'print' | 'if' | 'range' | 'with' }, dot: unknown): void {
    const value = this.#evaluatePipeline(node.pipeline, dot);
    const [first, second] = node.pipeline.variables;
    const setVariables = (more: Readonly<Record<string, unknown>>): void => {
      for (const [name, each] of Object.entries(more)) {
        const declared = node.pipeline.assigns && this.#variables[name];
        if (declared) declared.value = each;
        else this.#variables = { ...this.#variables, [name]: { value: each } };
      }
    };
    if (node.kind !== 'range') {
      if (first !== undefined) setVariables({ [first]: value });
      if (node.kind === 'print') this.#context.write(first === undefined ? text(value) : '');
      else if (isTrue(value)) this.#print(node.body, node.kind === 'with' ? value : dot);
      else this.#print(node.otherwise, dot);
      return;
    }
    for (const [key, item] of this.#entries(value, node.pipeline)) {
      if (second !== undefined) setVariables({ [first as string]: key, [second]: item });
      else if (first !== undefined) setVariables({ [first]: item });
      this.#print(node.body, item);
      const ends = this.#jump === 'break';
      this.#jump = undefined;
      if (ends) break;
    }
    if (!isTrue(value)) this.#print(node.otherwise, dot);
  }

  #evaluatePipeline({ commands }: Pipeline, dot: unknown): unknown {
    let value: unknown;
    commands.forEach((command, index) => {
      const [first, ...rest] = command;
      if (first?.kind === 'path' && first.fields.length > 0 && rest.length > 0) {
        const path = `${typeof first.from === 'string' && first.from !== '.' ? first.from : ''}.${first.fields.join('.')}`;
        throw this.#errorAt(path, `${first.fields.at(-1)} is not a method but has arguments`);
      }
      const args = rest.map((operand) => this.#evaluateOperand(operand, dot));
      value =
        first?.kind === 'function'
          ? this.#call(first.name, [...args, ...(index > 0 ? [value] : [])])
          : this.#evaluateOperand(first as Operand, dot);
    });
    return value;
  }

  /**
   * Calls a template function. If it fails, the error quotes the first call of that function in the current
   * action.
   */
  #call(name: string, args: readonly unknown[]): unknown {
    try {
      return functions[name]?.(...args);
    } catch (error) {
      const call = new RegExp(`\\b${name}\\b[^|)}]*?(?=\\s*[|)}])`).exec(this.#context.text.slice(this.#at));
      const why = `error calling ${name}: ${(error as Error).message}`;
      throw this.#error(this.#at + (call?.index ?? 0), call?.[0] ?? name, why);
    }
  }

  #evaluateOperand(operand: Operand, dot: unknown): unknown {
    if (operand.kind === 'value') return operand.value;
    if (operand.kind === 'function') return functions[operand.name]?.();
    const { from, fields } = operand;
    let value =
      typeof from === 'string'
        ? from === '.'
          ? dot
          : this.#variables[from]?.value
        : this.#evaluatePipeline(from, dot);
    const path = `.${fields.join('.')}`;
    for (const field of fields) {
      if ((typeof value !== 'object' && value !== undefined) || Array.isArray(value))
        throw this.#errorAt(path, `can't evaluate field ${field} in type interface {}`);
      value = fieldOf(value, field);
      if (value === undefined && !this.#context.allowMissingKeys)
        throw this.#errorAt(path, `map has no entry for key ${JSON.stringify(field)}`);
    }
    return value;
  }
}
