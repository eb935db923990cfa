/** Picks the sentence that a search result shows. */

/** Before this, the index has an entry's title and its other names; after it, the text. */
export const TEXT_BEGINS = '⁂';
/** Programs, commands and data can be found, but they aren't sentences: the index has them between these two. */
export const CODE_BEGINS = '⟦';
export const CODE_ENDS = '⟧';
const code = new RegExp(`${CODE_BEGINS}[^${CODE_ENDS}]*${CODE_ENDS}[\\s.]*`, 'g');
/** Sentences often start with a name such as kubectl, but the segmenter expects a capital letter. */
const beforeLowercase = /(?<=\w\w\.) (?=[a-z])/g;
const LETTERS_MAX = 220;
/** Code in a sentence. */
const isCode = /[{};]|=>/;

/**
 * Returns the sentence that has the most of these words, or else the first one, in pieces: every second piece is a match.
 * A long sentence is shortened. An entry that's only code has no excerpt.
 * @param isDefinition the words name a glossary entry, whose first sentence defines the term without repeating it
 */
export function excerptOf(content: string, words: readonly string[], isDefinition = false): string[] {
  const text = content
    .slice(content.indexOf(TEXT_BEGINS) + 1)
    .replace(code, '\n')
    .replace(/^[\s.]+/, '')
    .replace(beforeLowercase, '\n');
  const marks = new RegExp(`(?<!\\w)(${words.map(beginningOf).join('|')})[\\w’'-]*`, 'gi');
  const sentences = [...new Intl.Segmenter('en', { granularity: 'sentence' }).segment(text)].map(
    ({ segment }) => segment.trim(),
  );
  const score = (sentence: string): number =>
    isDefinition || isCode.test(sentence)
      ? 0
      : new Set([...sentence.matchAll(marks)].map(([, word = '']) => word.toLowerCase())).size;
  const best = sentences.reduce(
    (found, sentence) => (score(sentence) > score(found) ? sentence : found),
    sentences.find((sentence) => !isCode.test(sentence)) ?? '',
  );
  return best === '' ? [] : marked(shortened(best, marks), marks);
}

/** `pending` also finds `Pend`, and `nodes` a `node`: most of a word is enough. */
const beginningOf = (word: string): string =>
  word.slice(0, Math.max(3, word.length - 2)).replace(/[.*+?^${}()|[\]\\]/g, '\\$&');

function shortened(sentence: string, marks: RegExp): string {
  if (sentence.length <= LETTERS_MAX) return sentence;
  const first = sentence.search(marks);
  const from = first < LETTERS_MAX - 40 ? 0 : sentence.lastIndexOf(' ', first - 60) + 1;
  const part = sentence.slice(from, from + LETTERS_MAX);
  const to = from + LETTERS_MAX < sentence.length ? part.lastIndexOf(' ') : part.length;
  return `${from > 0 ? '… ' : ''}${part.slice(0, to)}${from + to < sentence.length ? ' …' : ''}`;
}

function marked(text: string, marks: RegExp): string[] {
  const parts: string[] = [];
  let at = 0;
  for (const { 0: word, index } of text.matchAll(marks)) {
    parts.push(text.slice(at, index), word);
    at = index + word.length;
  }
  return [...parts, text.slice(at)];
}
