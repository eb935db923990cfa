/**
 * Checks that a text is YAML as go-yaml understands it, and gives go-yaml's message if it isn't. There's a method
 * for each construct. Their `indent` is the column of the surrounding list or map, or -1 if there's none.
 */
import { ParseError } from '../go-json/json-values.ts';
import { checkIndicator, findKeyColon, fitsKey } from './keys.ts';
import { Position } from './position.ts';
import { skipSpace, skipToken, tokenAt, type YamlToken } from './scanner.ts';

/** The deepest nesting allowed. go-yaml allows 10,000 levels, which would overflow a worker's stack. */
export const DEPTH_MAX = 500;

/** The next token in a block. `list` and `map` start a nested block, and `outdent` ends the current one. */
type Next = YamlToken | 'list' | 'map' | 'key' | 'outdent';

const boundaries: readonly Next[] = ['end', 'directive', '---', '...'];

/**
 * Rewrites a text's first document from YAML 1.1, which go-yaml reads, to YAML 1.2. Throws a ParseError with
 * go-yaml's message if the document is invalid. All line breaks in `text` must be `\n`.
 */
export function firstDocument(text: string): string {
  const here = new Position(text);
  new Grammar(here).document();
  const parts: string[] = [];
  let from = 0;
  for (const [at, length, inserted] of here.edits) {
    parts.push(text.slice(from, at), inserted);
    from = at + length;
  }
  parts.push(text.slice(from, here.at));
  return parts.join('');
}

class Grammar {
  readonly #here: Position;
  readonly #handles = new Set<string>();
  readonly #anchors = new Set<string>();
  /** The start of the current entry in each open pair of brackets. */
  readonly #entries: Position[] = [];
  /** The index of the colon after the block key that's being read. */
  #colon: number | undefined;
  #depth = 0;

  constructor(here: Position) {
    this.#here = here;
  }

  /** Checks the first document, and stops at its end. */
  document(): void {
    skipSpace(this.#here, -1);
    const hasStart = this.#is(-1, 'directive', '---');
    if (hasStart) {
      this.#directives();
      if (!this.#accept(-1, '---')) this.#fail(-1, 'did not find expected <document start>');
    }
    if (!this.#is(-1, ...(hasStart ? boundaries : ['end' as const]))) this.#node(-1);
    this.#lookAhead(-1);
  }

  #directives(): void {
    let hasVersion = false;
    while (this.#is(-1, 'directive')) {
      const [name, word = ''] = skipToken(this.#here.copy(), -1).split(' ');
      if (name === '%TAG') {
        if (this.#handles.has(word)) this.#fail(-1, 'found duplicate %TAG directive');
        this.#handles.add(word);
      } else {
        if (hasVersion) this.#fail(-1, 'found duplicate %YAML directive');
        if (!/^0?1\.0?1$/.test(word)) this.#fail(-1, 'found incompatible YAML document');
        hasVersion = true;
      }
      this.#consume(-1);
    }
  }

  /** Checks one value. In a map, a list's items may have the same indentation as their key. */
  #node(indent: number, isInMap = false): void {
    if (this.#is(indent, 'alias')) return this.#alias(indent);
    const hasProperties = this.#properties(indent);
    const next = this.#next(indent);
    if (next === 'plain' || next === 'quoted' || next === 'block scalar') this.#consume(indent);
    else if (next === '[' || next === '{')
      this.#nested(() => this.#brackets(indent, next === '[' ? ']' : '}'));
    else if (next === 'list') this.#nested(() => this.#list(this.#here.column));
    else if (next === 'map') this.#nested(() => this.#map(this.#here.column));
    else if (next === '-' && isInMap) this.#items(indent, 'key', '?', ':');
    else if (!hasProperties) this.#fail(indent, 'did not find expected node content');
  }

  #nested(check: () => void): void {
    if (++this.#depth > DEPTH_MAX) this.#here.fail(`exceeded max depth of ${DEPTH_MAX}`);
    check();
    this.#depth--;
  }

  #alias(indent: number): void {
    const name = this.#consume(indent);
    if (!this.#anchors.has(name)) throw new ParseError(`yaml: unknown anchor '${name}' referenced`);
  }

  /** Reads an anchor and a tag, in any order. Returns whether it found either. */
  #properties(indent: number): boolean {
    const hasAnchor = this.#anchor(indent);
    if (!this.#is(indent, 'tag')) return hasAnchor;
    const [handle] = /^![\w-]+!/.exec(skipToken(this.#here.copy(), indent)) ?? [];
    if (handle && !this.#handles.has(handle)) this.#fail(indent, 'found undefined tag handle');
    this.#consume(indent);
    if (!hasAnchor) this.#anchor(indent);
    return true;
  }

  #anchor(indent: number): boolean {
    if (!this.#is(indent, 'anchor')) return false;
    this.#anchors.add(this.#consume(indent));
    return true;
  }

  #list(indent: number): void {
    this.#items(indent);
    if (!this.#is(indent, 'outdent')) this.#fail(indent, "did not find expected '-' indicator");
  }

  /** Checks a block list's items. `siblings` are the other tokens that may follow an empty item. */
  #items(indent: number, ...siblings: readonly Next[]): void {
    while (this.#accept(indent, '-')) if (!this.#is(indent, '-', 'outdent', ...siblings)) this.#node(indent);
  }

  #map(indent: number): void {
    const optionalNode = (): void => {
      if (!this.#is(indent, 'key', '?', ':', 'outdent')) this.#node(indent, true);
    };
    while (this.#is(indent, 'key', '?')) {
      if (!this.#accept(indent, '?')) {
        this.#colon = findKeyColon(this.#here, indent);
        this.#here.startsEntry = false;
      }
      optionalNode();
      if (this.#accept(indent, ':')) optionalNode();
    }
    if (!this.#is(indent, 'outdent')) this.#fail(indent, 'did not find expected key');
  }

  /** Checks a list or a map in brackets. A list may contain `key: value` pairs, too. */
  #brackets(indent: number, end: ']' | '}'): void {
    this.#consume(indent);
    while (!this.#accept(indent, end)) this.#entry(indent, end);
  }

  #entry(indent: number, end: ']' | '}'): void {
    const start = this.#here.copy();
    this.#entries.push(start);
    const isKey = this.#accept(indent, '?');
    if (!isKey || !this.#is(indent, ':', ',', end)) this.#node(indent);
    const hasValue = (isKey || fitsKey(start, this.#here)) && this.#accept(indent, ':');
    if (hasValue && !this.#is(indent, ',', end)) this.#node(indent);
    if (!this.#accept(indent, ',') && !this.#is(indent, end))
      this.#fail(indent, `did not find expected ',' or '${end}'`);
    this.#entries.pop();
  }

  /** Classifies the next token without consuming it. Outside brackets, that depends on the indentation. */
  #next(indent: number): Next {
    const here = this.#here;
    const token = tokenAt(here);
    if (here.brackets > 0 || here.at === this.#colon) return token;
    if (here.column < indent || (indent >= 0 && boundaries.includes(token))) return 'outdent';
    checkIndicator(here);
    const isKey = findKeyColon(here, indent) !== undefined;
    if (here.column === indent) return isKey ? 'key' : token;
    if (isKey || token === '?' || token === ':') return 'map';
    return token === '-' ? 'list' : token;
  }

  #is(indent: number, ...expected: readonly Next[]): boolean {
    return expected.includes(this.#next(indent));
  }

  #consume(indent: number): string {
    const text = skipToken(this.#here, indent);
    skipSpace(this.#here, indent);
    return text;
  }

  /** Consumes the next token if it's the given one, and returns whether it did. */
  #accept(indent: number, token: YamlToken): boolean {
    if (!this.#is(indent, token)) return false;
    this.#consume(indent);
    return true;
  }

  /**
   * Throws if the next token, or the rest of a possible key, is malformed. go-yaml reports those errors
   * first.
   */
  #lookAhead(indent: number): void {
    for (const start of this.#entries) findKeyColon(start, indent);
    this.#next(indent);
    skipToken(this.#here.copy(), indent);
  }

  #fail(indent: number, problem: string): never {
    this.#lookAhead(indent);
    // For grammar errors, go-yaml counts lines from zero, and omits the number for line 0.
    const { line } = this.#here;
    throw new ParseError(`yaml: ${line > 0 ? `line ${line}: ` : ''}${problem}`);
  }
}
