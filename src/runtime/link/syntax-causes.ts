/**
 * Finds the line that caused a syntax error. The parser only says where it gave up, which can be much later: it lets a
 * string or a regular expression run on over many lines, and it misses an open bracket until the wrong one closes.
 */

import { webhookAdvice } from '@one-pod/simulator/workbench/trial/webhook-advice.ts';
import { type TokenType, tokenizer, tokTypes } from 'acorn';
import type { ParseError } from './module-syntax.ts';

export interface SyntaxMistake {
  readonly line: number;
  readonly column: number;
  readonly message: string;
  readonly hint?: string;
}

/** A token, and the line that it starts on. */
interface PositionedToken {
  readonly type: TokenType;
  readonly text: string;
  readonly line: number;
  readonly column: number;
  /** How far its line is indented. */
  readonly indent: number;
}

/** Returns the likely cause of the error that the parser `reported`, or undefined if no heuristic applies. */
export function causeOfSyntaxError(source: string, reported: SyntaxMistake): SyntaxMistake | undefined {
  const { line, column } = reported;
  const lines = source.split(/\r?\n/);
  const all = tokenize(source).tokens;
  const tokens = all.filter((word) => word.line < line || (word.line === line && word.column < column));
  const runaway =
    findUnclosedTemplate(source, tokens, line) ??
    findBadLiteral(source, line) ??
    unterminatedPattern(reported);
  return (
    webhookConfigurationIn(source) ??
    yamlAround(lines, runaway?.line ?? line) ??
    runaway ??
    findUnsupportedSyntax(source, line) ??
    findDanglingDot(tokens) ??
    findUnmatchedBracket(source, tokens) ??
    findExtraBrace(all, reported) ??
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
  const word = tokenize(js).tokens.find(({ text, line }) => text === 'apiVersion' && lines.includes(line));
  return word && (webhookConfigurationIn(js) ?? yamlAt(word.line, word.column));
}

/** Finds a Markdown code fence. A pair of them can even parse, as a tagged template. */
export function findCodeFence(source: string): SyntaxMistake | undefined {
  const code = source.replace(/\/\*[\s\S]*?(?:\*\/|$)/g, (comment) => comment.replace(/./g, ' '));
  // Tildes only count on the first line, because a template string can have them.
  const at = code
    .split('\n')
    .findIndex((text, index) => /^\s*```/.test(text) || (index === 0 && text.startsWith('~~~')));
  if (at < 0) return undefined;
  const hint = 'Delete the fences, and any text outside them.';
  return { line: at + 1, column: 1, message: 'This line is a code fence from Markdown.', hint };
}

/** Returns the tokens up to the first malformed one, such as an unclosed string, and that token's error. */
function tokenize(source: string): { tokens: PositionedToken[]; error?: ParseError } {
  const js = source
    // Blank out TypeScript's `!` in `a! / 2`, or Acorn would take the slash for a regular expression.
    .replace(/(?<=[\w)\]])!(?=\s*\/)/g, ' ')
    // Acorn takes the slash in `import a from /a` for a division, unless a keyword comes before it.
    .replace(/^([ \t]*(?:import\b|export [*{]|\}).* )from(?=\s*\/)/gm, '$1void');
  const tokens: PositionedToken[] = [];
  let [line, lineStart, at] = [1, 0, 0];
  try {
    for (const { type, start, end } of tokenizer(js, { ecmaVersion: 'latest' })) {
      for (; at < start; at++) if (source[at] === '\n') [line, lineStart] = [line + 1, at + 1];
      const indent = source.slice(lineStart, start + 1).search(/\S|$/);
      tokens.push({ type, text: source.slice(start, end), line, column: start - lineStart + 1, indent });
    }
    return { tokens };
  } catch (error) {
    return { tokens, error: error as ParseError };
  }
}

const causeAt = ({ line, column }: PositionedToken, message: string, hint?: string): SyntaxMistake => ({
  line,
  column,
  message,
  ...(hint && { hint }),
});

const SLASH = 'A / without quotes starts a regular expression, and this one doesn’t end on its line.';
const QUOTE_PATHS = "If it's a path, put it in quotes: `'/'`.";

/** A number with a unit but no quotes, such as `128Mi`, `500m` or `30s`. */
const QUANTITY = /(?<![\w$.])\d+(?:\.\d+)?(?:[KMGTPE]i?B?|ms|[kmsh])\b/g;

/** Characters that come along when code is copied from a document, a terminal or a web page. */
const STRAY_CHARACTERS: readonly (readonly [pattern: RegExp, message: string])[] = [
  [/[‘’‚“”„]/, 'This is a curly quote. Replace all of them with straight quotes.'],
  [
    /[\p{Cc}\p{Cf}]/u,
    'There’s an invisible character here, such as a terminal’s color code. Retype the line.',
  ],
];

/** Finds an unclosed string or regular expression, a stray character, or a bare quantity, up to `lastLine`. */
export function findBadLiteral(source: string, lastLine: number): SyntaxMistake | undefined {
  const { error } = tokenize(source);
  if (!error || error.loc.line > lastLine) return undefined;
  const { line, column } = error.loc;
  const text = source.split('\n')[line - 1] ?? '';
  if (error.message.startsWith('Unterminated regular expression'))
    return { line, column, message: SLASH, hint: QUOTE_PATHS };
  if (error.message.startsWith('Unterminated string'))
    return { line, column: column + 1, message: `This string has no closing ${text[column]} on its line.` };
  const stray =
    error.message.startsWith('Unexpected character') &&
    STRAY_CHARACTERS.find(([pattern]) => pattern.test(text.charAt(column)));
  if (stray) return { line, column: column + 1, message: stray[1] };
  const match = [...text.matchAll(QUANTITY)].find(
    ({ 0: { length }, index }) => index <= column && column < index + length,
  );
  if (!match) return undefined;
  const message = `${match[0]} has a unit, so it has to be a string.`;
  return { line, column: match.index + 1, message, hint: `Put it in quotes: \`'${match[0]}'\`.` };
}

/** Finds a decorator or an `accessor` field on a line. Sucrase leaves both in, and browsers can't run them. */
export function findUnsupportedSyntax(source: string, line: number): SyntaxMistake | undefined {
  const { tokens, error } = tokenize(source);
  if (
    error?.loc.line === line &&
    /(?<![\w$])@[a-z_$]/i.test(source.substring(error.pos - 1, error.pos + 2))
  ) {
    const message = "Decorators aren't supported here.";
    return { line, column: error.loc.column + 1, message, hint: 'Call the function yourself instead.' };
  }
  const onLine = tokens.filter((token) => token.line === line);
  const accessor = onLine.find(
    ({ text }, at) => text === 'accessor' && /^[\w$#]/.test(onLine[at + 1]?.text ?? ''),
  );
  const hint = 'Write a plain field, or a getter and a setter.';
  return accessor && causeAt(accessor, "The keyword accessor isn't supported here.", hint);
}

function findUnclosedTemplate(
  source: string,
  tokens: readonly PositionedToken[],
  errorLine: number,
): SyntaxMistake | undefined {
  if (source.split('`').length % 2 === 1) return undefined;
  // With an odd number of backticks, an unclosed template ends at the backtick that was meant to open the
  // next one.
  const [opening, closing] = tokens.filter(({ type }) => type === tokTypes.backQuote).slice(-2);
  return opening && closing?.line === errorLine && opening.line < errorLine
    ? causeAt(opening, 'This string has no closing `.')
    : undefined;
}

/** Explains a slash that the tokenizer takes for a division, as in `import a from /a`. */
const unterminatedPattern = (reported: SyntaxMistake): SyntaxMistake | undefined =>
  reported.message.includes('Unterminated regular expression')
    ? { ...reported, message: SLASH, hint: QUOTE_PATHS }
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
  for (const word of tokens.filter(({ type }) => type !== tokTypes.template)) {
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
function findExtraBrace(
  tokens: readonly PositionedToken[],
  { line, column }: SyntaxMistake,
): SyntaxMistake | undefined {
  const opening = tokens.filter(({ type }) => type === tokTypes.braceL || type === tokTypes.dollarBraceL);
  const closing = tokens.filter(({ type }) => type === tokTypes.braceR);
  if (closing.length <= opening.length) return undefined;
  const brace = closing.findLast((word) => word.line < line || (word.line === line && word.column <= column));
  return brace && causeAt(brace, 'This } has no { to match.');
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
