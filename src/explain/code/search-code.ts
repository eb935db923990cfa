/**
 * Finds a piece of the book's code in the reader's program. Comments, spaces, line breaks, the kind of quotes,
 * semicolons and trailing commas don't count, so a formatter changes nothing.
 */

import { type ScannedCode, scanCode, type Token } from '../../runtime/scan-code.ts';

/** Offsets in a file. */
export type Range = readonly [from: number, to: number];

/** Limits a search to the code after the start of `below`, and before `above`. */
export interface SearchScope {
  readonly below?: string;
  readonly above?: string;
}

export interface CodeMatch {
  readonly range: Range;
  /** The indexes of its first and last token. */
  readonly first: number;
  readonly last: number;
  /** Whether the match starts at a token boundary, as opposed to inside a string. */
  readonly isCode: boolean;
}

const IGNORED = /[\s'"`\\;]/;
const isWordChar = (char = ''): boolean => /[\w$]/.test(char);
const isCloser = (token?: Token): boolean => token?.kind === 'mark' && ')]}'.includes(token.text);

export class CodeSearch {
  readonly text: string;
  /** All tokens except comments. */
  readonly tokens: readonly Token[];
  readonly comments: readonly Token[];
  /**
   * For each token, the index of the enclosing opening bracket, or -1. Brackets belong to the outer level.
   */
  readonly parents: number[] = [];
  /**
   * The text that searches run on, without ignored characters. The next two arrays give each character's
   * original offset and token index.
   */
  readonly #normalized: string = '';
  readonly #offsets: number[] = [];
  readonly #tokenIndexes: number[] = [];

  constructor(text: string) {
    const { tokens } = scanCode(text);
    this.text = text;
    this.comments = tokens.filter(({ kind }) => kind === 'comment');
    this.tokens = tokens.filter(({ kind }) => kind !== 'comment');
    const open: number[] = [];
    for (const [index, token] of this.tokens.entries()) {
      if (isCloser(token)) open.pop();
      this.parents.push(open.at(-1) ?? -1);
      if (token.kind === 'mark' && '([{'.includes(token.text)) open.push(index);
      const next = this.tokens[index + 1];
      if (token.text === ',' && (!next || isCloser(next))) continue;
      for (let at = token.from; at < token.to; at++) {
        if (IGNORED.test(text.charAt(at))) continue;
        this.#normalized += text.charAt(at);
        this.#offsets.push(at);
        this.#tokenIndexes.push(index);
      }
    }
  }

  /** Finds all occurrences of a piece of code, including occurrences inside strings. */
  matches(piece: string, { below, above }: SearchScope = {}): CodeMatch[] {
    const start = below && this.outermost(this.matches(below));
    const end = above && this.outermost(this.matches(above).reverse());
    if (below && !start) return [];
    const wanted = searchCode(piece).#normalized;
    const matches: CodeMatch[] = [];
    for (let at = this.#normalized.indexOf(wanted); at >= 0; at = this.#normalized.indexOf(wanted, at + 1)) {
      const match = this.#matchAt(at, at + wanted.length - 1);
      if (match && (!start || match.first > start.first) && (!end || match.first < end.first))
        matches.push(match);
    }
    return matches;
  }

  /** Converts a range of `#normalized` into a match. Returns undefined if it starts or ends inside a word. */
  #matchAt(start: number, end: number): CodeMatch | undefined {
    const [from = 0, to = 0] = [this.#offsets[start], this.#offsets[end]];
    const isInWord = (at: number): boolean => isWordChar(this.text[at - 1]) && isWordChar(this.text[at]);
    if (isInWord(from) || isInWord(to + 1)) return undefined;
    const [first = 0, last = 0] = [this.#tokenIndexes[start], this.#tokenIndexes[end]];
    const isCode = this.#tokenIndexes[start - 1] !== first;
    const isWhole = isCode && this.#tokenIndexes[end + 1] !== last;
    return { first, last, isCode, range: isWhole ? this.rangeOf(first, last) : [from, to + 1] };
  }

  rangeOf(first: number, last: number): Range {
    return [this.tokens[first]?.from ?? 0, this.tokens[last]?.to ?? 0];
  }

  textAt(index: number): string | undefined {
    return this.tokens[index]?.text;
  }

  /** Whether a statement, or a member of an object, ends with this token. */
  endsStatement(index: number): boolean {
    const [token, next, parent = -1] = [this.tokens[index], this.tokens[index + 1], this.parents[index]];
    if (!token || token.text === '{' || token.text === ';') return true;
    if (parent >= 0 && this.textAt(parent) !== '{') return false;
    if (!next || next.text === '}' || token.text === ',') return true;
    // This ends `type A = B<C>` and `[] as const` in code without semicolons.
    if (parent < 0 && next.text === 'export' && token.text !== '.') return true;
    const before = token.text === ')' ? this.textAt((this.parents[index - 1] ?? 0) - 1) : token.text;
    if (/^(?:if|for|while|else|await|const|let|new)$/.test(before ?? '')) return false;
    const isOnNextLine = this.text.slice(token.to, next.from).includes('\n');
    const isInOneLine = token.text === '}' && !/^(?:else|catch|finally|as|satisfies|from)$/.test(next.text);
    return (
      (isOnNextLine || isInOneLine) && (token.kind !== 'mark' || isCloser(token)) && next.kind !== 'mark'
    );
  }

  /** Returns the token range of the innermost statement or member that contains `first` and `last`. */
  statementAround(first: number, last = first): [first: number, last: number] {
    const block = this.#blocksOf(first).find((each) => this.#blocksOf(last).includes(each)) ?? -1;
    const isEnd = (index: number): boolean =>
      this.parents[index] === block && this.textAt(index) !== '{' && this.endsStatement(index);
    while (first - 1 > block && !isEnd(first - 1)) first--;
    while (last < this.tokens.length - 1 && !isEnd(last)) last++;
    return [first, last];
  }

  /** Returns the least deeply nested match. In a tie, the first one wins. */
  outermost(matches: readonly CodeMatch[]): CodeMatch | undefined {
    return matches.toSorted((a, b) => this.#blocksOf(a.first).length - this.#blocksOf(b.first).length)[0];
  }

  /** Returns the index of each `{` that encloses a token, innermost first, and then -1 for the top level. */
  #blocksOf(index: number): number[] {
    const parent = this.parents[index] ?? -1;
    return parent < 0 ? [-1] : [...(this.textAt(parent) === '{' ? [parent] : []), ...this.#blocksOf(parent)];
  }

  /**
   * Returns the text with a range replaced. Preserves the comments in that range, except those from
   * `bookCode`.
   */
  replace([start, end]: Range, insert: string, bookCode = ''): string {
    const preserved = this.comments.filter(
      ({ from, to, text }) => from >= start && to <= end && !bookCode.includes(text.trim()),
    );
    const comments = preserved.map(({ text }) => `${text}\n`).join('');
    return this.text.slice(0, start) + comments + insert + this.text.slice(end);
  }
}

/** Caches the searches, because each control reads the program whenever the picture is drawn. */
const searches = new WeakMap<ScannedCode, CodeSearch>();

export function searchCode(text: string): CodeSearch {
  const scanned = scanCode(text);
  const search = searches.get(scanned) ?? new CodeSearch(text);
  searches.set(scanned, search);
  return search;
}
