/** Expands bash's `{a,b}` and `{1..5}` into several words. Source: the manual of bash, "Brace Expansion". */
import { ExpansionError, type Word, type WordPart } from './syntax.ts';

const WORDS_MAX = 100_000;
/** Matches a list such as `{a,b}` or a sequence such as `{1..5}`, with no nested braces. */
const BRACES = /\{([^{}]*,[^{}]*|-?\d+\.\.-?\d+(?:\.\.-?\d+)?|[a-zA-Z]\.\.[a-zA-Z])\}/;
/** Matches a pair of braces that may contain one more level of braces, such as `{a,{b,c}}`. */
const NESTED = /\{((?:[^{}]|\{[^{}]*\})*)\}/g;
/**
 * Matches the placeholder for a part of a word that isn't brace-expanded, such as quoted text. It holds the
 * part's index.
 */
const PLACEHOLDER = /\0(\d+)\0/;

export function expandBraces(word: Word): Word[] {
  const isBare = (part: WordPart): part is WordPart & { kind: 'text' } =>
    part.kind === 'text' && !part.quoted;
  const text = word.map((part, index) => (isBare(part) ? part.text : `\0${index}\0`)).join('');
  if (!BRACES.test(text)) return [word];
  return expandBracesInText(text).map((each) =>
    each
      .split(PLACEHOLDER)
      .flatMap((piece, at): WordPart[] =>
        at % 2
          ? [word[Number(piece)] as WordPart]
          : piece
            ? [{ kind: 'text', text: piece, quoted: false }]
            : [],
      ),
  );
}

function expandBracesInText(text: string): string[] {
  const outerList = [...text.matchAll(NESTED)].find(([, inner = '']) => listIn(inner).length > 1);
  const innermost = BRACES.exec(text);
  const match = outerList && innermost && outerList.index <= innermost.index ? outerList : innermost;
  if (!match) return [text];
  const [whole, inner = ''] = match;
  const choices = inner.includes(',') ? listIn(inner).flatMap(expandBracesInText) : sequence(inner);
  const ends = expandBracesInText(text.slice(match.index + whole.length));
  checkCount(choices.length * ends.length);
  return choices.flatMap((choice) => ends.map((end) => text.slice(0, match.index) + choice + end));
}

const listIn = (text: string): string[] => text.split(/,(?![^{]*\})/);

function sequence(range: string): string[] {
  const [from = '', to = '', by = '1'] = range.split('..');
  const isLetter = /[a-z]/i.test(from);
  const [first = 0, last = 0] = [from, to].map((end) => (isLetter ? end.charCodeAt(0) : Number(end)));
  const step = (Math.abs(Number(by)) || 1) * (first <= last ? 1 : -1);
  const width = [from, to].some((end) => /^0\d/.test(end)) ? Math.max(from.length, to.length) : 0;
  const length = Math.floor((last - first) / step) + 1;
  checkCount(length);
  return Array.from({ length }, (_, index) => first + index * step).map((value) =>
    isLetter ? String.fromCharCode(value) : String(value).padStart(width, '0'),
  );
}

function checkCount(count: number): void {
  if (count > WORDS_MAX) throw new ExpansionError('on this page, braces can expand to at most 100,000 words');
}
