/**
 * Moves a position past a scalar, in each of YAML's three styles. The `yaml` package reads the value later,
 * as YAML 1.2, so we record edits where that differs from go-yaml.
 * `indent` is the column of the surrounding list or map, or -1 if there's none.
 */
import type { Position } from './position.ts';

/** An unquoted scalar ends at a comment, at a colon before white space, and inside brackets at punctuation. */
const plainInBlock = /(?:[^:#\n]+|:(?=[^ \t\n])|(?<![ \t\n])#)*/y;
const plainInBrackets = /(?:[^:#\n,?[\]{}]+|:(?=[^ \t\n])|(?<![ \t\n])#)*/y;
const singleQuoted = /(?:[^'\n]+|'')*/y;
/** Matches up to the closing quote, the end of the line, or an escape that `skipEscape` has to check. */
const doubleQuoted = /(?:[^"\\\n]+|\\[0abt\tnvfre "\\N_LP]|\\(?=\n))*/y;
const hexEscape = /\\(?:x[\da-fA-F]{2}|u[\da-fA-F]{4}|U[\da-fA-F]{8})/y;

export function skipPlain(here: Position, indent: number): void {
  const inBrackets = here.brackets > 0;
  const pattern = inBrackets ? plainInBrackets : plainInBlock;
  const start = here.at;
  const first = here.consume(pattern);
  // Inside brackets, YAML 1.2 would read this dash or colon as an indicator.
  if (inBrackets && /^-$|^[^']*:$/.test(first) && !here.isBlank())
    here.edits.push([start, first.length, `'${first}'`]);
  while (here.consumeLineBreak()) {
    here.startsEntry = true;
    if (inBrackets) here.indentPast(indent);
    const tab = here.consume(/[ \t]*/y).indexOf('\t');
    if (tab >= 0 && tab <= indent) here.fail('found a tab character that violates indentation');
    const continues = (inBrackets || here.column > indent) && !here.isAtDocumentMark;
    if (continues && here.consume(pattern) !== '') here.startsEntry = false;
  }
}

export function skipQuoted(here: Position, indent: number): void {
  const quote = here.character;
  const content = quote === '"' ? doubleQuoted : singleQuoted;
  here.at++;
  for (here.consume(content); here.character !== quote; here.consume(content)) {
    if (here.character === '\\') skipEscape(here);
    else if (!here.consumeLineBreak()) here.fail('found unexpected end of stream');
    else if (here.isAtDocumentMark) here.fail('found unexpected document indicator');
    else here.indentPast(indent);
  }
  here.at++;
}

function skipEscape(here: Position): void {
  // YAML 1.2 has no escape for a single quote.
  if (here.peek(/\\'/y)) {
    here.edits.push([here.at++, 1, '']);
    return;
  }
  if (!here.peek(/\\[xuU]/y)) here.fail('found unknown escape character');
  const digits = here.consume(hexEscape).slice(2);
  if (digits === '') here.fail('did not find expected hexdecimal number');
  const code = Number.parseInt(digits, 16);
  const isSurrogate = code >= 0xd800 && code <= 0xdfff;
  if (isSurrogate || code > 0x10ffff) here.fail('found invalid Unicode character escape code');
}

/** Skips `|` or `>`, and the indented lines below it. */
export function skipBlockScalar(here: Position, indent: number): void {
  const optionsAt = ++here.at;
  const options = here.consume(/[+-]\d?|\d[+-]?/y);
  const digit = options.replace(/[+-]/, '');
  if (digit === '0') here.fail('found an indentation indicator equal to 0');
  here.consume(/[ \t]*(?:#[^\n]*)?/y);
  if (!here.isBlank()) here.fail('did not find expected comment or line break');
  // Without a digit, as in `|2`, the margin is the widest indentation up to the first line with text.
  let margin = digit ? Math.max(indent, 0) + Number(digit) : undefined;
  let widest = Math.max(indent + 1, 1);
  while (here.consumeLineBreak()) {
    widest = Math.max(widest, here.consume(/ */y).length);
    if (here.character === '\n') continue;
    if (here.character === '\t' && here.column < (margin ?? Number.POSITIVE_INFINITY))
      here.fail('found a tab character where an indentation space is expected');
    margin ??= widest;
    if (here.column < margin) return;
    here.consume(/[^\n]*/y);
    // If the text ends without a line break, YAML 1.2 would add one to the value. `-` prevents that.
    if (here.character === undefined && here.column > margin)
      here.edits.push([optionsAt, options.length, `${digit}-`]);
  }
}
