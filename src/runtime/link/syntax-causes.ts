/**
 * Finds the line that caused a syntax error. The parser only says where it gave up, which can be much later: it lets a
 * string or a regular expression run on over many lines, and it misses an open bracket until the wrong one closes.
 */
import { parse } from 'sucrase/dist/parser/index.js';
import type { Token } from 'sucrase/dist/parser/tokenizer/index.js';
import { TokenType as tt } from 'sucrase/dist/parser/tokenizer/types.js';
import * as traverser from 'sucrase/dist/parser/traverser/base.js';
import { webhookAdvice } from '../../engine/workbench/trial/webhook-advice.ts';
import { scanCode } from '../scan-code.ts';

export interface SyntaxMistake {
  readonly line: number;
  readonly column: number;
  readonly message: string;
  readonly hint?: string;
}

/** A token, and the line that it starts on. */
interface PositionedToken {
  readonly type: Token['type'];
  readonly text: string;
  readonly line: number;
  readonly column: number;
  /** How far its line is indented. */
  readonly indent: number;
}

/** Returns the likely cause of the error that the parser `reported`, or undefined if no heuristic applies. */
export function causeOfSyntaxError(source: string, reported: SyntaxMistake): SyntaxMistake | undefined {
  const { line, message } = reported;
  const lines = source.split(/\r?\n/);
  const tokens = tokenize(source).filter((word) => word.line <= line);
  const runaway = findUnclosedLiteral(source, tokens, line) ?? unterminatedPattern(lines, line, message);
  return (
    webhookConfigurationIn(source) ??
    yamlAround(lines, runaway?.line ?? line) ??
    runaway ??
    findBareQuantity(source, line) ??
    findDanglingDot(tokens) ??
    findUnmatchedBracket(source, tokens) ??
    findExtraBrace(source, reported) ??
    findMissingComma(tokens, lines, reported)
  );
}

/**
 * If the parser failed at an arrow function's parameters, returns the source with those replaced by `_`,
 * keeping all positions. The parser blames the arrow for any error in the body of `(a, b) => { … }`, but not
 * of `_ => { … }`.
 */
export function withoutParametersAt(
  source: string,
  { line, column }: Omit<SyntaxMistake, 'message'>,
): string | undefined {
  const gaveUp = source.split('\n', line - 1).reduce((sum, text) => sum + text.length + 1, column - 1);
  for (const { 0: head, index } of source.matchAll(/\((?:[^()]|\([^()]*\))*\)(?::[^=;\n]+)?\s*(?==>)/g)) {
    const end = index + head.length;
    if (gaveUp > index && gaveUp <= end + '=>'.length)
      return `${source.slice(0, index)}${head.slice(0, -1).replace(/./g, ' ')}_${source.slice(end)}`;
  }
  return undefined;
}

/**
 * Detects YAML that was pasted into a program. Without lists, it parses as JavaScript labels, and would only
 * fail with "v1 is not defined".
 */
export function findPastedManifest(js: string): SyntaxMistake | undefined {
  const starts = [...js.matchAll(/^[ \t]*apiVersion: *[\w./]*v\d\w*\s*\n\s*kind: *\w+\s*$/gm)];
  if (starts.length === 0) return undefined;
  const lines = starts.map(({ index }) => js.slice(0, index).split('\n').length);
  const word = tokenize(js).find(({ text, line }) => text === 'apiVersion' && lines.includes(line));
  return word && (webhookConfigurationIn(js) ?? yamlAt(word.line, word.column));
}

/** The tokens up to the first error. */
function tokenize(source: string): PositionedToken[] {
  try {
    parse(source, false, true, false);
  } catch {
    // Ignore the error. The tokens before it are still in the parser's state.
  }
  let [line, lineStart, at] = [1, 0, 0];
  // Node.js loads this module as CommonJS, where only the default export has the current state.
  const { state }: typeof traverser = Reflect.get(traverser, 'default') ?? traverser;
  return state.tokens
    .filter(({ type }) => type !== tt.eof)
    .map(({ type, start, end }) => {
      for (; at < start; at++) if (source[at] === '\n') [line, lineStart] = [line + 1, at + 1];
      const indent = source.slice(lineStart, start + 1).search(/\S|$/);
      return { type, text: source.slice(start, end), line, column: start - lineStart + 1, indent };
    });
}

const causeAt = ({ line, column }: PositionedToken, message: string, hint?: string): SyntaxMistake => ({
  line,
  column,
  message,
  ...(hint && { hint }),
});

const SLASH = 'A / without quotes starts a regular expression, and this one doesn’t end on its line.';
const QUOTE_PATHS = "If it's a path, put it in quotes: `'/'`.";

function findUnclosedLiteral(
  source: string,
  tokens: readonly PositionedToken[],
  errorLine: number,
): SyntaxMistake | undefined {
  const long = tokens.find(
    ({ type, text }) => [tt.string, tt.regexp].includes(type) && /[^\\\r]\r?\n/.test(text),
  );
  if (long?.type === tt.regexp) return causeAt(long, SLASH, QUOTE_PATHS);
  if (long) return causeAt(long, `This string has no closing ${long.text[0]} on its line.`);
  if (source.split('`').length % 2 === 1) return undefined;
  // With an odd number of backticks, an unclosed template ends at the backtick that was meant to open the
  // next one.
  const [opening, closing] = tokens.filter(({ type }) => type === tt.backQuote).slice(-2);
  return opening && closing?.line === errorLine && opening.line < errorLine
    ? causeAt(opening, 'This string has no closing `.')
    : undefined;
}

const unterminatedPattern = (
  lines: readonly string[],
  line: number,
  message: string,
): SyntaxMistake | undefined =>
  message.includes('Unterminated regular expression')
    ? { line, column: (lines[line - 1] ?? '').indexOf('/') + 1 || 1, message: SLASH, hint: QUOTE_PATHS }
    : undefined;

/** Matches a line that could be YAML: `key:`, `key: value` without a comma, or a list item. */
const yamlLine = /^\s*(?:---|- .*|[\w./-]+:(?: .*[^\s,;{[(])?)\s*$/;
/** Matches a line that must be YAML, and not just part of an object literal with a missing comma. */
const onlyYaml = /^\s*(?:---\s*$|- |[\w./-]+:\s*$|apiVersion: \w)/;

function yamlAround(lines: readonly string[], line: number): SyntaxMistake | undefined {
  const isYaml = (index: number): boolean => yamlLine.test(lines[index] ?? '');
  if (!isYaml(line - 1)) return undefined;
  let [first, last] = [line - 1, line - 1];
  while (isYaml(first - 1)) first--;
  while (isYaml(last + 1)) last++;
  const block = lines.slice(first, last + 1);
  return block.some((text) => onlyYaml.test(text))
    ? yamlAt(first + 1, (block[0] ?? '').search(/\S/) + 1)
    : undefined;
}

const yamlAt = (line: number, column: number): SyntaxMistake => ({
  line,
  column,
  message: 'This looks like YAML, but this program is TypeScript.',
  hint: "Write it with braces, commas and quotes, as in `ports: [{ name: 'web', containerPort: 80 }],`. To apply YAML as it is, use the Playground.",
});

function webhookConfigurationIn(source: string): SyntaxMistake | undefined {
  const match = /^kind: *(\w+WebhookConfiguration)\s*$/m.exec(source);
  const before = source.slice(0, match?.index);
  // Ignore a match inside a template string, which is a manifest that the program applies.
  if (!match?.[1] || before.split('`').length % 2 === 0) return undefined;
  return { ...yamlAt(before.split('\n').length, 1), hint: webhookAdvice(match[1]) };
}

/** Finds a number with a unit but no quotes, such as `128Mi`, `500m` or `30s`. */
function findBareQuantity(source: string, line: number): SyntaxMistake | undefined {
  const code = scanCode(source).bare.split('\n')[line - 1] ?? '';
  const match = /(?<![\w$.])\d+(?:\.\d+)?(?:[KMGTPE]i?B?|ms|[kmsh])\b/.exec(code);
  if (!match) return undefined;
  const message = `${match[0]} has a unit, so it has to be a string.`;
  return { line, column: match.index + 1, message, hint: `Put it in quotes: \`'${match[0]}'\`.` };
}

/** Finds a quantity such as `500m` without quotes. The parser accepts it as a decimal literal, but browsers don't. */
export function findBareMillis(js: string): SyntaxMistake | undefined {
  const token = /[^\w'"]\d+m\b/.test(js) && tokenize(js).find(({ type }) => type === tt.decimal);
  return token ? findBareQuantity(js, token.line) : undefined;
}

/**
 * Finds a dot with no name after it. The parser accepts anything there, even `}` or the next line's `return`.
 */
function findDanglingDot(tokens: readonly PositionedToken[]): SyntaxMistake | undefined {
  const dot = tokens.find(({ text, line }, at) => {
    const next = tokens[at + 1];
    if (!next || !['.', '?.'].includes(text)) return false;
    return (
      /^[)\]};,]/.test(next.text) || (next.line > line && /^(?:const|for|if|let|return)$/.test(next.text))
    );
  });
  return dot && causeAt(dot, 'A name is missing after this dot.');
}

const closerOf: Readonly<Record<string, string>> = { '{': '}', '${': '}', '[': ']', '(': ')' };

const neverClosed = (word: PositionedToken): SyntaxMistake =>
  causeAt(word, `This ${word.text} is never closed.`, `Add the missing \`${closerOf[word.text]}\`.`);

/**
 * Finds an unmatched bracket by its indentation. Only reports one if the counts of opening and closing
 * brackets differ.
 */
function findUnmatchedBracket(source: string, tokens: readonly PositionedToken[]): SyntaxMistake | undefined {
  const surplus = (opening: string): number =>
    source.split(opening.at(-1) ?? '').length - source.split(closerOf[opening] ?? '').length;
  const open: PositionedToken[] = [];
  for (const word of tokens.filter(({ type }) => type !== tt.template)) {
    const inner = open.at(-1);
    const closes = inner !== undefined && word.text === closerOf[inner.text];
    const isFirst = word.column === word.indent + 1;
    const hasLeft = inner && isFirst && word.indent < inner.indent + (closes ? 0 : 1);
    if (inner && hasLeft && surplus(inner.text) > 0) return neverClosed(inner);
    if (closes && word.indent > inner.indent && surplus(inner.text) < 0)
      return causeAt(word, `This ${word.text} has no ${inner.text} to match.`);
    if (closes) open.pop();
    else if (Object.hasOwn(closerOf, word.text)) open.push(word);
  }
  const inner = open.at(-1);
  return inner && surplus(inner.text) > 0 ? neverClosed(inner) : undefined;
}

/** If the file has too many `}`, blames the last one that the parser reached. */
function findExtraBrace(source: string, { line, column }: SyntaxMistake): SyntaxMistake | undefined {
  const { bare } = scanCode(source);
  if (bare.split('}').length <= bare.split('{').length) return undefined;
  const reached = bare.split('\n', line).map((text, at) => (at === line - 1 ? text.slice(0, column) : text));
  const at = reached.findLastIndex((text) => text.includes('}'));
  const brace = reached[at]?.lastIndexOf('}');
  return brace === undefined
    ? undefined
    : { line: at + 1, column: brace + 1, message: 'This } has no { to match.' };
}

/**
 * Finds a comma that's missing at the end of a line. The parser reports that at the start of the next line.
 */
function findMissingComma(
  tokens: readonly PositionedToken[],
  lines: readonly string[],
  { line, column, message }: SyntaxMistake,
): SyntaxMistake | undefined {
  const last = tokens.findLast((word) => word.line < line);
  const isFirstWord = /^\s*[\w'"{[.]$/.test(lines[line - 1]?.slice(0, column) ?? '');
  if (!message.includes('expected ","') || !last || !isFirstWord) return undefined;
  return {
    line: last.line,
    column: last.column + last.text.length,
    message: 'A comma is missing at the end of this line.',
  };
}
