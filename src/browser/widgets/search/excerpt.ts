/** Picks the sentence that a search result shows. */

/** The separator in a search index entry between its title and aliases, and its body text. */
export const TEXT_BEGINS = '⁂';
/** Delimiters around code in the index. Code is searchable, but left out of excerpts. */
export const CODE_BEGINS = '⟦';
export const CODE_ENDS = '⟧';
const code = new RegExp(`${CODE_BEGINS}[^${CODE_ENDS}]*${CODE_ENDS}[\\s.]*`, 'g');
/** Matches a sentence break before a lowercase word such as kubectl, which Intl.Segmenter would miss. */
const beforeLowercase = /(?<=\w\w\.) (?=[a-z])/g;
const LETTERS_MAX = 220;
/** Matches sentences that contain code. */
const isCode = /[{};]|=>/;

/**
 * Picks the sentence with the most search words, or else the first, and shortens it if needed. Returns it in
 * pieces, with matches at the odd indexes, or `[]` if the entry is only code.
 * @param isDefinition always pick the first sentence, which in a glossary entry defines the term without
 * repeating it
 */
export function excerptOf(content: string, words: readonly string[], isDefinition = false): string[] {
  const text = content
    .slice(content.indexOf(TEXT_BEGINS) + 1)
    .replace(code, '\n')
    .replace(/^[\s.]+/, '')
    .replace(beforeLowercase, '\n');
  const marks = new RegExp(`(?<!\\w)(${words.map(stemPattern).join('|')})[\\w’'-]*`, 'gi');
  const sentences = splitSentences(text);
  const score = (sentence: string): number =>
    isDefinition || isCode.test(sentence)
      ? 0
      : new Set([...sentence.matchAll(marks)].map(([, word = '']) => word.toLowerCase())).size;
  const best = sentences.reduce(
    (bestSoFar, sentence) => (score(sentence) > score(bestSoFar) ? sentence : bestSoFar),
    sentences.find((sentence) => !isCode.test(sentence)) ?? '',
  );
  return best === '' ? [] : splitAtMatches(truncateAroundMatch(best, marks), marks);
}

function splitSentences(text: string): string[] {
  const segments = [...new Intl.Segmenter('en', { granularity: 'sentence' }).segment(text)];
  // Intl.Segmenter also breaks within a word, as in `/readyz?verbose`.
  const marked = segments.map(({ segment }) => segment.replace(/\s+$/, '\n'));
  return marked
    .join('')
    .split('\n')
    .map((sentence) => sentence.trim())
    .filter(Boolean);
}

/**
 * Returns a regex pattern for a word's rough stem, without its last two letters, so that `nodes` also matches
 * `node`.
 */
const stemPattern = (word: string): string =>
  word.slice(0, Math.max(3, word.length - 2)).replace(/[.*+?^${}()|[\]\\]/g, '\\$&');

function truncateAroundMatch(sentence: string, marks: RegExp): string {
  if (sentence.length <= LETTERS_MAX) return sentence;
  const first = sentence.search(marks);
  const from = first < LETTERS_MAX - 40 ? 0 : sentence.lastIndexOf(' ', first - 60) + 1;
  const part = sentence.slice(from, from + LETTERS_MAX);
  const to = from + LETTERS_MAX < sentence.length ? part.lastIndexOf(' ') : part.length;
  return `${from > 0 ? '… ' : ''}${part.slice(0, to)}${from + to < sentence.length ? ' …' : ''}`;
}

function splitAtMatches(text: string, marks: RegExp): string[] {
  const parts: string[] = [];
  let at = 0;
  for (const { 0: word, index } of text.matchAll(marks)) {
    parts.push(text.slice(at, index), word);
    at = index + word.length;
  }
  return [...parts, text.slice(at)];
}
