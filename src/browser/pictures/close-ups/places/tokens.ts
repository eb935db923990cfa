/**
 * A small tokenizer that tolerates half-typed code, and saves most pages from loading a parser. The parser
 * only loads if a slash after `)` or `}` might start a regular expression.
 */
import { signal } from '@preact/signals';

export interface Token {
  /**
   * A template literal is a single 'string', including its `${}` parts. A 'mark' is one punctuation
   * character.
   */
  readonly kind: 'word' | 'string' | 'regexp' | 'mark' | 'comment';
  readonly text: string;
  readonly from: number;
  readonly to: number;
}

const TOKEN =
  /(\/\/.*|\/\*[\s\S]*?(?:\*\/|$))|((['"])(?:\\[\s\S]|[^\\\n])*?(?:\3|(?=\n)|$))|(\d[\w.]*|[\p{L}\p{N}_$]+)|\S/gu;
const REGEXP = /\/(?:\\.|\[(?:\\.|[^\]\\\n])*\]|[^/\\\n[])+\/\w*/y;
const BEFORE_VALUE = /^(?:[^\w$)\]}]|return|typeof|case|of|in|await|yield|else)?$/;

const parser = signal<typeof import('./regexps.ts') | undefined>(undefined);

/** Loads the parser. It's stored in a signal, so effects and computed values that depend on it run again. */
export async function loadParser(): Promise<void> {
  parser.value = await import('./regexps.ts');
}

/**
 * Whether the parser has loaded. Include this in cache keys, because it can change how a text is tokenized.
 */
export const hasParser = (): boolean => parser.value !== undefined;

export const tokenize = (text: string): Token[] => [...scan(text, 0)];

function* scan(text: string, start: number): Generator<Token> {
  let previous = '';
  for (let at = start; ; ) {
    TOKEN.lastIndex = at;
    const match = TOKEN.exec(text);
    if (!match) return;
    const { 0: matched, 1: comment, 2: string, 4: word, index: from } = match;
    const regexpEnd = matched === '/' ? endOfRegexp(text, from, previous) : undefined;
    at = matched === '`' ? endOfTemplate(text, from + 1) : (regexpEnd ?? from + matched.length);
    const isString = string !== undefined || matched === '`';
    const kind = comment ? 'comment' : isString ? 'string' : word ? 'word' : regexpEnd ? 'regexp' : 'mark';
    if (!comment) previous = text.slice(from, at);
    yield { kind, text: text.slice(from, at), from, to: at };
  }
}

function endOfRegexp(text: string, from: number, previous: string): number | undefined {
  REGEXP.lastIndex = from;
  if (!REGEXP.test(text)) return undefined;
  const end = REGEXP.lastIndex;
  if (previous !== ')' && previous !== '}') return BEFORE_VALUE.test(previous) ? end : undefined;
  // Until the parser has loaded, assume a division, which is nearly always right.
  if (!parser.value) loadParser().catch(console.warn);
  return parser.value?.startsRegexp(text, from) ? end : undefined;
}

function endOfTemplate(text: string, from: number): number {
  for (let at = from; at < text.length; at++) {
    if (text[at] === '`') return at + 1;
    if (text[at] === '\\') at++;
    else if (text.startsWith('${', at)) at = closingBrace(text, at + 2);
  }
  return text.length;
}

function closingBrace(text: string, from: number): number {
  let depth = 0;
  for (const token of scan(text, from)) {
    if (token.text === '{') depth++;
    if (token.text === '}' && depth-- === 0) return token.from;
  }
  return text.length;
}
