/** Reads a shell's words: quotes, parameters, substitutions. */
import { type Dialect, type ShellCommand, ShellSyntaxError, type Word, type WordPart } from './syntax.ts';

const NAME = /[A-Za-z_]\w*/y;
const SPECIAL = /[0-9@*#?$!-]/y;
/** Matches the operator after the name in `${…}`, such as `:-` or `%%`. */
const OPERATOR = /:?[-=?+]|%%?|##?/y;
const NON_POSIX_OPERATOR = /:|\/[/#%]?|\^\^?|,,?/y;
/** What ends an unquoted word. */
const DELIMITERS = ' \t\n;&|<>()';

/** A cursor over a script's text, with methods that parse the word at position `at`. */
export class WordReader {
  readonly text: string;
  readonly dialect: Dialect;
  at = 0;
  readonly #script: (reader: WordReader) => ShellCommand;

  /** @param script reads the commands of a substitution, up to its closing parenthesis */
  constructor(text: string, dialect: Dialect, script: (reader: WordReader) => ShellCommand) {
    this.text = text;
    this.dialect = dialect;
    this.#script = script;
  }

  get next(): string {
    return this.text[this.at] ?? '';
  }

  startsWith(text: string): boolean {
    return this.text.startsWith(text, this.at);
  }

  /**
   * Consumes and returns what a sticky pattern matches at the current position, or returns an empty string.
   */
  match(pattern: RegExp): string {
    pattern.lastIndex = this.at;
    const matched = pattern.exec(this.text)?.[0] ?? '';
    this.at += matched.length;
    return matched;
  }

  expect(text: string): void {
    if (!this.startsWith(text))
      throw new ShellSyntaxError(this.at < this.text.length ? `"${this.next}"` : 'end of file');
    this.at += text.length;
  }

  /** Reads a word. Empty if there's none here. */
  word(delimiters = DELIMITERS): Word {
    const parts: WordPart[] = [];
    while (this.at < this.text.length && !delimiters.includes(this.next))
      parts.push(...this.#part(delimiters));
    return parts;
  }

  /** Parses `text` as the body of a here-document, in which quotes are ordinary characters. */
  document(text: string): Word {
    const reader = new WordReader(text, this.dialect, this.#script);
    const parts: WordPart[] = [];
    while (reader.at < text.length) parts.push(...reader.#quoted('', '$`\\'));
    return parts;
  }

  #part(delimiters: string): WordPart[] {
    switch (this.next) {
      case "'":
        return [this.#single()];
      case '"':
        return this.#double();
      case '\\': {
        this.at += 2;
        const text = this.text[this.at - 1] ?? '\\';
        return text === '\n' ? [] : [{ kind: 'text', text, quoted: true }];
      }
      case '$':
        if (this.startsWith("$'")) {
          const text = this.match(/\$'(?:\\.|[^'\\])*'/sy);
          if (!text) throw new ShellSyntaxError('end of file: unterminated quoted string');
          return [{ kind: 'text', text: decodeEscapes(text.slice(2, -1)), quoted: true }];
        }
        return [this.#dollar(false)];
      case '`':
        return [this.#backquoted(false)];
      default: {
        const begin = this.at;
        while (this.at < this.text.length && !`'"\\$\`${delimiters}`.includes(this.next)) this.at++;
        return [{ kind: 'text', text: this.text.slice(begin, this.at), quoted: false }];
      }
    }
  }

  #single(): WordPart & { readonly kind: 'text' } {
    const end = this.text.indexOf("'", this.at + 1);
    if (end < 0) throw new ShellSyntaxError('end of file: unterminated quoted string');
    const text = this.text.slice(this.at + 1, end);
    this.at = end + 1;
    return { kind: 'text', text, quoted: true };
  }

  #double(): WordPart[] {
    this.at++;
    const parts: WordPart[] = [{ kind: 'text', text: '', quoted: true }];
    while (this.next !== '"') {
      if (this.at >= this.text.length) throw new ShellSyntaxError('end of file: unterminated quoted string');
      parts.push(...this.#quoted('"', '$`"\\'));
    }
    this.at++;
    return parts;
  }

  /** Reads one part of double-quoted text. A backslash only escapes the characters in `escaped`. */
  #quoted(end: string, escaped: string): WordPart[] {
    if (this.next === '$') return [this.#dollar(true)];
    if (this.next === '`') return [this.#backquoted(true)];
    if (this.next === '\\') {
      const after = this.text[this.at + 1] ?? '';
      this.at += 2;
      if (after === '\n') return [];
      return [{ kind: 'text', text: escaped.includes(after) ? after : `\\${after}`, quoted: true }];
    }
    const begin = this.at;
    while (this.at < this.text.length && !`$\`\\${end}`.includes(this.next)) this.at++;
    return [{ kind: 'text', text: this.text.slice(begin, this.at), quoted: true }];
  }

  #dollar(quoted: boolean): WordPart {
    this.at++;
    if (this.startsWith('(('))
      return { kind: 'arithmetic', expression: this.document(this.arithmetic()), quoted };
    if (this.next === '(') {
      this.at++;
      const body = this.#script(this);
      this.expect(')');
      return { kind: 'command', body, quoted };
    }
    if (this.next === '{') return this.#braced(quoted);
    const name = this.match(NAME) || this.match(SPECIAL);
    return name ? { kind: 'parameter', name, quoted } : { kind: 'text', text: '$', quoted };
  }

  /** Reads `((…))`, and returns the text inside. */
  arithmetic(): string {
    this.at += 2;
    let depth = 0;
    const begin = this.at;
    while (depth > 0 || !this.startsWith('))')) {
      if (this.at >= this.text.length) throw new ShellSyntaxError('end of file (expecting "))")');
      depth += this.next === '(' ? 1 : this.next === ')' ? -1 : 0;
      this.at++;
    }
    this.at += 2;
    return this.text.slice(begin, this.at - 2);
  }

  /** Reads `[index]`, if it's here and the shell has arrays. */
  index(): Word | undefined {
    if (this.dialect !== 'bash' || !this.match(/\[/y)) return undefined;
    const index = this.match(/(?:[^[\]$"']|\$(?![{(]))*\[[^\]]*\][^\]]*/y);
    const word = index ? this.document(index) : this.word(']');
    this.expect(']');
    return word;
  }

  #braced(quoted: boolean): WordPart {
    this.at++;
    const prefix = this.match(this.dialect === 'bash' ? /[#!](?!\})/y : /#(?!\})/y);
    const name = this.match(NAME) || this.match(/\d+/y) || this.match(SPECIAL);
    const index = this.index();
    const operator = this.match(OPERATOR) || (this.dialect === 'dash' ? '' : this.match(NON_POSIX_OPERATOR));
    const separator = operator === ':' || operator.startsWith('/') ? operator.charAt(0) : '';
    const word = operator ? this.word(`}${separator}`) : undefined;
    const second = separator && this.match(/[:/]/y) ? this.word('}') : undefined;
    if (!name || this.next !== '}' || (this.dialect !== 'bash' && /^[\^,]/.test(operator)))
      throw new ShellSyntaxError('"}": bad substitution');
    this.at++;
    return {
      kind: 'parameter',
      name,
      ...(prefix && { prefix }),
      ...(index && { index }),
      ...(word && { operator, word }),
      ...(second && { second }),
      quoted,
    };
  }

  #backquoted(quoted: boolean): WordPart {
    let end = this.at + 1;
    while (end < this.text.length && this.text[end] !== '`') end += this.text[end] === '\\' ? 2 : 1;
    if (end >= this.text.length) throw new ShellSyntaxError('end of file in backquote substitution');
    const inner = this.text.slice(this.at + 1, end).replaceAll(/\\([$`\\])/g, '$1');
    this.at = end + 1;
    return { kind: 'command', body: this.#script(new WordReader(inner, this.dialect, this.#script)), quoted };
  }
}

const escapes: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  e: '\x1b',
  '\\': '\\',
  "'": "'",
  '"': '"',
};

/** Decodes the backslash escapes inside `$'…'`. */
const decodeEscapes = (text: string): string =>
  text.replace(
    /\\(?:x([\da-f]{1,2})|u([\da-f]{4})|([0-7]{1,3})|(.))/gis,
    (whole, byte, unit, octal, letter) =>
      letter
        ? (escapes[letter] ?? whole)
        : String.fromCharCode(Number.parseInt(byte ?? unit ?? octal, octal ? 8 : 16)),
  );
