/** Ranking rules shared by the build's search indexer and the search in the browser. */

/** The kinds of search result, in the order in which exact name matches are ranked. */
export const kinds = ['error', 'step', 'glossary', 'page', 'guide', 'reference'] as const;

export type SearchResultKind = (typeof kinds)[number];

/** Words that are too common to search for. */
const stopWords = new Set(
  `a am an and are be between by can cant difference do does dont for from how i in is isnt it its me mean my of on or
  so that the there this to versus vs was what whats when where which who why with wont you your`.split(
    /\s+/,
  ),
);

export const isSignificantWord = (word: string): boolean =>
  !stopWords.has(word.toLowerCase().replace(/\W/g, ''));

/**
 * Normalizes a phrase for name matching. "requests vs. limits" and "What are limits and requests?" both
 * become "limit request".
 */
export function normalizedName(phrase: string): string {
  const words =
    phrase
      .toLowerCase()
      .replace(/['’]/g, '')
      .match(/[\p{L}\p{N}]+/gu) ?? [];
  return words
    .filter(isSignificantWord)
    .map((word) => word.replace(/s$/, ''))
    .sort()
    .join(' ');
}

const entities: Record<string, string> = {
  amp: '&',
  lt: '<',
  gt: '>',
  quot: '"',
  '#34': '"',
  '#39': "'",
  '#x27': "'",
};

export const unescapeHtml = (html: string): string =>
  html.replace(/&(#?\w+);/g, (whole, name: string) => entities[name] ?? whole);
