/**
 * Parses the subset of jq's language that's commonly used on kubectl's output. Source: the manual of jq 1.7.
 */
export type JqFilter =
  | { readonly kind: 'identity' | 'recurse' }
  | { readonly kind: 'literal'; readonly value: unknown }
  | { readonly kind: 'variable'; readonly name: string }
  | { readonly kind: 'text'; readonly parts: readonly (string | JqFilter)[]; readonly format: string }
  | { readonly kind: 'field'; readonly of: JqFilter; readonly key: JqFilter }
  | { readonly kind: 'slice'; readonly of: JqFilter; readonly from?: JqFilter; readonly to?: JqFilter }
  | { readonly kind: 'each' | 'list' | 'negate'; readonly of: JqFilter }
  | { readonly kind: 'try'; readonly of: JqFilter; readonly handler?: JqFilter }
  | {
      readonly kind: 'reduce';
      readonly source: JqFilter;
      readonly name: string;
      readonly start: JqFilter;
      readonly step: JqFilter;
    }
  | { readonly kind: 'object'; readonly entries: readonly (readonly [key: JqFilter, value: JqFilter])[] }
  | { readonly kind: 'call'; readonly name: string; readonly args: readonly JqFilter[] }
  | { readonly kind: 'binary'; readonly operator: string; readonly left: JqFilter; readonly right: JqFilter }
  | {
      readonly kind: 'if';
      readonly condition: JqFilter;
      readonly then: JqFilter;
      readonly otherwise: JqFilter;
    }
  | { readonly kind: 'bind'; readonly value: JqFilter; readonly name: string; readonly body: JqFilter };

const token =
  /\s*(?:#[^\n]*\s*)*("(?:\\\((?:[^()"]|"(?:[^"\\]|\\.)*"|\([^()]*\))*\)|\\.|[^"\\])*"|\d+(?:\.\d+)?(?:e[+-]?\d+)?|\.\.|\.[A-Za-z_]\w*|\$\w+|@\w+|[A-Za-z_]\w*|\/\/=?|[=!<>|+*/%-]=|[.[\]{}(),:;|?+*/%<>=-])/iy;

export const assignments: readonly string[] = ['=', '|=', '+=', '-=', '*=', '/=', '%=', '//='];

/** The binary operators, from the lowest precedence to the highest. */
const operators = [
  ['|'],
  [','],
  ['//'],
  assignments,
  ['or'],
  ['and'],
  ['==', '!=', '<', '<=', '>', '>='],
  ['+', '-'],
  ['*', '/', '%'],
];
/** The first level in `operators` that binds more tightly than a comma. */
const IN_OBJECT = 2;

export const identity: JqFilter = { kind: 'identity' };
const literal = (value: unknown): JqFilter => ({ kind: 'literal', value });

/** Builds the filter for a field access token, such as `.name`. */
const fieldOf = (of: JqFilter, word: string): JqFilter => ({
  kind: 'field',
  of,
  key: literal(word.slice(1)),
});

/** Parses a jq program. Throws an Error if its syntax is invalid. */
export function parseFilter(text: string): JqFilter {
  if (text.trim() === '') return identity;
  const words: string[] = [];
  token.lastIndex = 0;
  const end = text.replace(/(\s|#[^\n]*$)+$/, '').length;
  while (token.lastIndex < end) {
    const match = token.exec(text);
    if (!match) throw new Error('syntax error, unexpected INVALID_CHARACTER');
    words.push(match[1] as string);
  }
  const parser = new Parser(words);
  const filter = parser.filter();
  parser.end();
  return filter;
}

class Parser {
  readonly #tokens: string[];

  constructor(words: string[]) {
    this.#tokens = words;
  }

  end(): void {
    if (this.#tokens.length > 0) throw new Error(`syntax error, unexpected '${this.#tokens[0]}'`);
  }

  #accept(word: string): boolean {
    if (this.#tokens[0] !== word) return false;
    this.#tokens.shift();
    return true;
  }

  #expect(word: string): void {
    if (!this.#accept(word))
      throw new Error(`syntax error, unexpected '${this.#tokens[0] ?? 'end of file'}', expecting '${word}'`);
  }

  filter(level = 0): JqFilter {
    const levelOperators = operators[level];
    if (!levelOperators) return this.#postfix();
    let left = this.filter(level + 1);
    if (level === 0 && this.#accept('as')) {
      const name = this.#tokens.shift() ?? '';
      this.#expect('|');
      return { kind: 'bind', value: left, name, body: this.filter() };
    }
    while (levelOperators.includes(this.#tokens[0] ?? '')) {
      const operator = this.#tokens.shift() as string;
      // `|` and `//` are right-associative.
      const right = this.filter(level === 0 || operator === '//' ? level : level + 1);
      left = { kind: 'binary', operator, left, right };
    }
    return left;
  }

  /** Parses a filter, and consumes the token that closes it, such as `)`. */
  #until(closer: string): JqFilter {
    const filter = this.filter();
    this.#expect(closer);
    return filter;
  }

  #postfix(): JqFilter {
    let filter = this.#term();
    for (;;) {
      if (/^\.[A-Za-z_]/.test(this.#tokens[0] ?? ''))
        filter = fieldOf(filter, this.#tokens.shift() as string);
      else if (this.#tokens[0] === '.' && /^["[]/.test(this.#tokens[1] ?? '')) {
        this.#tokens.shift();
        if (this.#tokens.at(0) !== '[') filter = { kind: 'field', of: filter, key: this.#term() };
      } else if (this.#accept('[')) filter = this.#index(filter);
      else if (this.#accept('?')) filter = { kind: 'try', of: filter };
      else return filter;
    }
  }

  #index(of: JqFilter): JqFilter {
    if (this.#accept(']')) return { kind: 'each', of };
    const from = this.#tokens[0] === ':' ? undefined : this.filter();
    if (this.#accept(':')) {
      const to = this.#tokens[0] === ']' ? undefined : this.filter();
      this.#expect(']');
      return { kind: 'slice', of, ...(from && { from }), ...(to && { to }) };
    }
    this.#expect(']');
    return { kind: 'field', of, key: from as JqFilter };
  }

  #term(): JqFilter {
    const word = this.#tokens.shift();
    if (word === undefined) throw new Error('syntax error, unexpected end of file');
    if (word === '.') {
      return this.#tokens[0]?.startsWith('"') ? { kind: 'field', of: identity, key: this.#term() } : identity;
    }
    if (word === '..') return { kind: 'recurse' };
    if (word.startsWith('.')) return fieldOf(identity, word);
    if (word.startsWith('"')) return this.#text(word);
    if (/^\d/.test(word)) return literal(Number(word));
    if (word.startsWith('$')) return { kind: 'variable', name: word };
    if (word.startsWith('@')) {
      if (!this.#tokens[0]?.startsWith('"')) return { kind: 'call', name: word, args: [] };
      return this.#text(this.#tokens.shift() as string, word);
    }
    if (word === '-') return { kind: 'negate', of: this.#postfix() };
    if (word === '(') return this.#until(')');
    if (word === '[') return this.#accept(']') ? literal([]) : { kind: 'list', of: this.#until(']') };
    if (word === '{') return this.#object();
    if (word === 'reduce') return this.#reduction();
    if (word === 'try') {
      const of = this.#postfix();
      return { kind: 'try', of, ...(this.#accept('catch') && { handler: this.#postfix() }) };
    }
    if (word === 'if') return this.#condition();
    if (word === 'true' || word === 'false') return literal(word === 'true');
    if (word === 'null') return literal(null);
    if (!/^[A-Za-z_]/.test(word)) throw new Error(`syntax error, unexpected '${word}'`);
    const args: JqFilter[] = [];
    if (this.#accept('(')) {
      do args.push(this.filter());
      while (this.#accept(';'));
      this.#expect(')');
    }
    return { kind: 'call', name: word, args };
  }

  #reduction(): JqFilter {
    const source = this.#postfix();
    this.#expect('as');
    const name = this.#tokens.shift() ?? '';
    this.#expect('(');
    return { kind: 'reduce', source, name, start: this.#until(';'), step: this.#until(')') };
  }

  /** Parses a value in an object literal. It ends at a comma, but may contain pipes. */
  #entry(): JqFilter {
    const left = this.filter(IN_OBJECT);
    return this.#accept('|') ? { kind: 'binary', operator: '|', left, right: this.#entry() } : left;
  }

  #condition(): JqFilter {
    const condition = this.#until('then');
    const then = this.filter();
    if (this.#accept('elif')) return { kind: 'if', condition, then, otherwise: this.#condition() };
    const otherwise = this.#accept('else') ? this.filter() : identity;
    this.#expect('end');
    return { kind: 'if', condition, then, otherwise };
  }

  #object(): JqFilter {
    const entries: (readonly [JqFilter, JqFilter])[] = [];
    while (!this.#accept('}')) {
      const word = this.#tokens[0] ?? '';
      if (word.startsWith('$')) entries.push([literal(word.slice(1)), this.#term()]);
      else {
        const key = /^[A-Za-z_]/.test(word) ? literal(this.#tokens.shift()) : this.#term();
        entries.push([key, this.#accept(':') ? this.#entry() : { kind: 'field', of: identity, key }]);
      }
      if (!this.#accept(',') && this.#tokens[0] !== '}') this.#expect('}');
    }
    return { kind: 'object', entries };
  }

  /** Parses a string literal, which may interpolate filters with `\(…)`. */
  #text(word: string, format = '@text'): JqFilter {
    const parts = word
      .slice(1, -1)
      .split(/\\\(((?:[^()"]|"(?:[^"\\]|\\.)*"|\([^()]*\))*)\)/)
      .map((part, index) => (index % 2 === 1 ? parseFilter(part) : (JSON.parse(`"${part}"`) as string)));
    return { kind: 'text', parts, format };
  }
}
