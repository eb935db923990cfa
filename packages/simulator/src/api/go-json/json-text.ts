/**
 * A JSON parser with Go's error messages. The result keeps duplicate fields and how numbers were written.
 * Source: encoding/json `scanner.go`.
 */
import { NumberText, noteRepeats, ParseError } from './json-values.ts';

/** The deepest nesting allowed. Go allows 10,000 levels, but that many would overflow the call stack here. */
const DEPTH_MAX = 1000;
const DIGITS = '0123456789';

export const parseJson = (text: string): unknown => new Reader(text).whole();

/** Finds the end of the JSON value that starts at index `from`. Throws a ParseError. */
export const jsonValueEnd = (text: string, from: number): number => new Reader(text, from).end();

class Reader {
  readonly #text: string;
  #at: number;
  #depth = 0;

  constructor(text: string, at = 0) {
    this.#text = text;
    this.#at = at;
  }

  end(): number {
    this.#value();
    return this.#at;
  }

  whole(): unknown {
    const value = this.#value();
    this.#space();
    if (this.#at < this.#text.length) this.#fail('after top-level value');
    return value;
  }

  #value(): unknown {
    this.#space();
    const character = this.#text[this.#at];
    switch (character) {
      case '{':
        return this.#object();
      case '[':
        return this.#array();
      case '"':
        return this.#string();
      case 't':
        return this.#literal('true', true);
      case 'f':
        return this.#literal('false', false);
      case 'n':
        return this.#literal('null', null);
      default:
        if (character !== undefined && `-${DIGITS}`.includes(character)) return this.#number();
        return this.#fail('looking for beginning of value');
    }
  }

  #object(): unknown {
    this.#enter();
    const fields: [string, unknown][] = [];
    for (;;) {
      this.#space();
      if (fields.length === 0 && this.#text[this.#at] === '}') break;
      if (this.#text[this.#at] !== '"') this.#fail('looking for beginning of object key string');
      const key = this.#string();
      this.#space();
      if (!this.#accept(':')) this.#fail('after object key');
      fields.push([key, this.#value()]);
      this.#space();
      if (this.#text[this.#at] === '}') break;
      if (!this.#accept(',')) this.#fail('after object key:value pair');
    }
    this.#leave();
    const object = Object.fromEntries(fields);
    if (Object.keys(object).length < fields.length) noteRepeats(object, fields);
    return object;
  }

  #array(): unknown[] {
    this.#enter();
    const items: unknown[] = [];
    for (;;) {
      this.#space();
      if (items.length === 0 && this.#text[this.#at] === ']') break;
      items.push(this.#value());
      this.#space();
      if (this.#text[this.#at] === ']') break;
      if (!this.#accept(',')) this.#fail('after array element');
    }
    this.#leave();
    return items;
  }

  #string(): string {
    let out = '';
    this.#at++;
    for (;;) {
      const character = this.#text[this.#at];
      if (character === undefined || character < ' ') return this.#fail('in string literal');
      this.#at++;
      if (character === '"') return out.replace(/[\ud800-\udbff](?![\udc00-\udfff])/g, '\ufffd');
      out += character === '\\' ? this.#escape() : character;
    }
  }

  #escape(): string {
    const character = this.#text[this.#at] ?? '';
    const plain = escapes[character];
    if (plain !== undefined) {
      this.#at++;
      return plain;
    }
    if (!this.#accept('u')) this.#fail('in string escape code');
    const start = this.#at;
    while (this.#at < start + 4)
      if (!this.#accept(`${DIGITS}abcdefABCDEF`)) this.#fail('in \\u hexadecimal character escape');
    return String.fromCharCode(Number.parseInt(this.#text.slice(start, this.#at), 16));
  }

  #number(): number | NumberText {
    const start = this.#at;
    this.#accept('-');
    if (!this.#accept('0')) this.#digits('in numeric literal');
    if (this.#accept('.')) this.#digits('after decimal point in numeric literal');
    if (this.#accept('eE')) {
      this.#accept('+-');
      this.#digits('in exponent of numeric literal');
    }
    const text = this.#text.slice(start, this.#at);
    return String(Number(text)) === text ? Number(text) : new NumberText(text);
  }

  #digits(where: string): void {
    if (!this.#accept(DIGITS)) this.#fail(where);
    while (this.#accept(DIGITS));
  }

  #literal<T>(word: string, value: T): T {
    for (const letter of word)
      if (!this.#accept(letter)) this.#fail(`in literal ${word} (expecting '${letter}')`);
    return value;
  }

  /** Moves past the next character if it's one of `characters`, and returns whether it was. */
  #accept(characters: string): boolean {
    const found = this.#at < this.#text.length && characters.includes(this.#text.charAt(this.#at));
    if (found) this.#at++;
    return found;
  }

  #enter(): void {
    this.#at++;
    if (++this.#depth > DEPTH_MAX) throw new ParseError('exceeded max depth', this.#at);
  }

  #leave(): void {
    this.#at++;
    this.#depth--;
  }

  #space(): void {
    while (this.#accept(' \t\r\n'));
  }

  #fail(where: string): never {
    if (this.#at >= this.#text.length) throw new ParseError('unexpected end of JSON input', this.#at);
    const character = quotedByte(this.#text.codePointAt(this.#at) as number);
    throw new ParseError(`invalid character ${character} ${where}`, this.#at);
  }
}

const escapes: Readonly<Record<string, string>> = {
  '"': '"',
  '\\': '\\',
  '/': '/',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
};

/** Quotes a character for an error. Go parses bytes, so it only shows the character's first UTF-8 byte. */
function quotedByte(code: number): string {
  let first = code;
  if (code >= 0x10000) first = 0xf0 | (code >> 18);
  else if (code >= 0x800) first = 0xe0 | (code >> 12);
  else if (code >= 0x80) first = 0xc0 | (code >> 6);
  const named: Readonly<Record<number, string>> = { 9: '\\t', 10: '\\n', 13: '\\r', 39: "\\'", 92: '\\\\' };
  const hidden = first < 0x20 || (first >= 0x7f && first < 0xa1);
  const text =
    named[first] ?? (hidden ? `\\x${first.toString(16).padStart(2, '0')}` : String.fromCharCode(first));
  return `'${text}'`;
}
