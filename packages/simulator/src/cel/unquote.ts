/** Decodes CEL's string and bytes literals. Source: parser/unescape.go, cel-go 0.26.0. */

import { controlEscapes } from '../api/encoding/control-escapes.ts';
import { utf8 } from '../api/encoding/utf8.ts';
import { ESCAPE } from './tokens.ts';

const simpleEscapes: Readonly<Record<string, string>> = {
  ...controlEscapes,
  '\\': '\\',
  "'": "'",
  '"': '"',
  '`': '`',
  '?': '?',
};

const escapes = new RegExp(`(${ESCAPE})`);

/** The value of a string or bytes literal, or an error. The tokenizer has already checked the escapes' syntax. */
export function unquote(literal: string, isBytes: boolean): string | Uint8Array | { error: string } {
  const isRaw = /^[rR]/.test(literal);
  const quoted = (isRaw ? literal.slice(1) : literal).replace(/\r\n?/g, '\n');
  const quotes = /^('''|""")/.test(quoted) && quoted.length >= 6 ? 3 : 1;
  const inner = quoted.slice(quotes, -quotes);
  const parts: (string | number)[] = [];
  // `split` returns plain text at even indexes, and escape sequences at odd ones.
  for (const [index, piece] of (isRaw ? [inner] : inner.split(escapes)).entries()) {
    const text = index % 2 === 0 ? piece : simpleEscapes[piece.charAt(1)];
    if (text !== undefined) {
      parts.push(text);
      continue;
    }
    if (isBytes && /^\\u/i.test(piece)) return { error: 'unable to unescape string' };
    const isOctal = /^\\\d/.test(piece);
    const code = isOctal ? Number.parseInt(piece.slice(1), 8) : Number.parseInt(piece.slice(2), 16);
    if (!isCodePoint(code)) return { error: 'invalid unicode code point' };
    parts.push(isBytes ? code : String.fromCodePoint(code));
  }
  if (!isBytes) return parts.join('');
  const bytes = parts.flatMap((part) => (typeof part === 'number' ? [part] : [...utf8(part)]));
  return Uint8Array.from(bytes);
}

const isCodePoint = (code: number): boolean => code <= 0x10ffff && (code < 0xd800 || code > 0xdfff);
