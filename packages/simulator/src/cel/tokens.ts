/** Splits a CEL expression into tokens. */

type Pattern = 'bytes' | 'string' | 'double' | 'uint' | 'int' | 'symbol' | 'name' | 'quotedName';

export interface Token {
  /** The token's type. Keywords such as `true` count as symbols. */
  readonly kind: Pattern | 'invalid' | 'end';
  readonly text: string;
  /** The token's offset in the expression, in code points. */
  readonly position: number;
}

export const ESCAPE = String.raw`\\(?:[abfnrtv"'\\?\x60]|[0-3][0-7]{2}|[xX][\da-fA-F]{2}|u[\da-fA-F]{4}|U[\da-fA-F]{8})`;

/**
 * Matches a string literal, either raw (`r"…"`) or with escapes. Only triple-quoted strings can span lines.
 */
const STRING = ['"', "'"]
  .flatMap((quote) => [
    `[rR]${quote}{3}[^]*?${quote}{3}`,
    String.raw`[rR]${quote}[^${quote}\n\r]*${quote}`,
    String.raw`${quote}{3}(?:${ESCAPE}|[^\\])*?${quote}{3}`,
    String.raw`${quote}(?:${ESCAPE}|[^\\${quote}\n\r])*${quote}`,
  ])
  .join('|');

const space = /(?:[\t\n\f\r ]+|\/\/[^\n]*)*/y;

/** The pattern for each kind of token. The first match wins. */
const patterns: readonly (readonly [Pattern, RegExp])[] = [
  ['bytes', new RegExp(`[bB](?:${STRING})`, 'y')],
  ['string', new RegExp(STRING, 'y')],
  ['double', /\d*\.\d+(?:[eE][+-]?\d+)?|\d+[eE][+-]?\d+/y],
  ['uint', /(?:0x[\da-fA-F]+|\d+)[uU]/y],
  ['int', /0x[\da-fA-F]+|\d+/y],
  ['symbol', /[=!<>]=|&&|\|\||[-+*/%<>!?:.,()[\]{}]|(?:in|true|false|null)\b/y],
  ['name', /[A-Za-z_]\w*/y],
  ['quotedName', /`[\w./ -]+`/y],
];

/**
 * Splits an expression into tokens. The last token has the kind `end`, or `invalid` if no pattern matched.
 */
export function tokenize(source: string): Token[] {
  const tokens: Token[] = [];
  let [index, position] = [0, 0];
  const consume = (pattern: RegExp): string => {
    pattern.lastIndex = index;
    const text = pattern.exec(source)?.[0] ?? '';
    index += text.length;
    position += [...text].length;
    return text;
  };
  const next = (): Token => {
    consume(space);
    const start = position;
    for (const [kind, pattern] of patterns) {
      const text = consume(pattern);
      if (text) return { kind, text, position: start };
    }
    const text = consume(/./suy);
    return { kind: text ? 'invalid' : 'end', text, position: start };
  };
  for (;;) {
    const token = next();
    tokens.push(token);
    if (token.kind === 'end' || token.kind === 'invalid') return tokens;
  }
}
