/** Searches the Pagefind index that the build made. Each search only downloads the parts that it needs. */

import { importUnhashed } from '../../base/loading/fetch-first.ts';
import { excerptOf } from './excerpt.ts';
import { isSignificantWord, kinds, normalizedName, type SearchResultKind, unescapeHtml } from './ranking.ts';

export interface SearchResult {
  readonly address: string;
  readonly title: string;
  /** The page that the result is on. It's empty if the result is a whole page. */
  readonly page: string;
  /** The sentence with the match. Every second piece is a matching word. */
  readonly excerpt: readonly string[];
}

export interface Pagefind {
  destroy(): Promise<void>;
  options(options: { ranking: Record<string, number> }): Promise<void>;
  search(
    words: string | null,
    options: { filters: Filters },
  ): Promise<{ results: { data(): Promise<Result> }[] }>;
}
interface PagefindModule {
  createInstance(options: { noWorker: boolean }): Pagefind;
}
type Filters = { name: string } | { kind: SearchResultKind | { none: SearchResultKind[] } };
interface Result {
  url: string;
  content: string;
  meta: { title: string; page?: string; kind: SearchResultKind };
}

const SHOWN_MAX = 12;
/** How many of the result slots are reserved for the API reference. */
const REFERENCE_PLACES = 2;
/** The guides use Kubernetes' terms without teaching them, so they come after this many of the book's own results. */
const BEFORE_GUIDES = 3;
const GUIDE_PLACES = 3;
const address = new URL(/* @vite-ignore */ '../pagefind/pagefind.js', import.meta.url).href;
/**
 * Pagefind's ranking weights. Page length hardly counts, because steps are long and reference entries short.
 * Whole words count far more than parts.
 */
const ranking = { pageLength: 0.1, termSimilarity: 5 };

export class SearchIndex {
  #loading: Promise<Pagefind> | undefined;

  /** Returns the results, best first. Rejects if the index can't be loaded, and tries again next time. */
  async find(question: string): Promise<SearchResult[]> {
    try {
      // A deploy removes the chunks of the index that's open. The second attempt opens the new index.
      return await this.#search(question).catch(() => this.#search(question));
    } catch (error) {
      dispatchEvent(new Event('check-release'));
      throw error;
    }
  }

  /** Searches the open index, and closes it if that fails. */
  async #search(question: string): Promise<SearchResult[]> {
    const loading = (this.#loading ??= openIndex());
    try {
      return await searchIndex(await loading, question);
    } catch (error) {
      // An earlier search may have replaced the index already.
      if (this.#loading === loading) {
        this.#loading = undefined;
        loading.then((index) => index.destroy()).catch(() => {});
      }
      throw error;
    }
  }
}

/**
 * Searches the index. Entries whose name matches the query come first, then the rest of the book, and then
 * the API reference.
 */
export async function searchIndex(index: Pagefind, question: string): Promise<SearchResult[]> {
  await index.options({ ranking });
  const all = question.split(/\s+/).filter(Boolean);
  const words = all.some(isSignificantWord) ? all.filter(isSignificantWord) : all;
  const rankOf = ({ meta }: Result): number => kinds.indexOf(meta.kind);
  const isReference = ({ meta }: Result): boolean => meta.kind === 'reference';
  const named = await results(index, null, { name: normalizedName(question) });
  const matches = [
    ...named.sort((a, b) => rankOf(a) - rankOf(b)),
    ...(await searchBook(index, words)),
    ...(await searchWords(index, words, { kind: 'reference' })),
  ].filter(({ url }, at, each) => each.findIndex((result) => result.url === url) === at);
  const reference = matches.filter(isReference);
  const book = matches.filter((result) => !isReference(result));
  return [...book.slice(0, SHOWN_MAX - Math.min(reference.length, REFERENCE_PLACES)), ...reference]
    .slice(0, SHOWN_MAX)
    .map(({ url, content, meta }) => ({
      address: url,
      title: meta.title,
      page: meta.page ?? '',
      excerpt: excerptOf(
        unescapeHtml(content),
        words,
        meta.kind === 'glossary' && named.some((each) => each.url === url),
      ),
    }));
}

/** Finds the entries with all the words, and then those that lack one of them. */
async function searchBook(index: Pagefind, words: readonly string[]): Promise<Result[]> {
  const withoutGuides: Filters = { kind: { none: ['guide', 'reference'] } };
  const book = await searchWords(index, words, withoutGuides);
  const guides = await searchWords(index, words, { kind: 'guide' });
  const best = [...book.slice(0, BEFORE_GUIDES), ...guides.slice(0, GUIDE_PLACES)];
  const matches = new Map([...best, ...book, ...guides].map((result) => [result.url, result]));
  const fewer = words.length > 1 ? words.map((word) => words.filter((each) => each !== word)) : [];
  for (const question of fewer) {
    if (matches.size >= SHOWN_MAX) break;
    for (const result of await searchWords(index, question, withoutGuides))
      if (!matches.has(result.url)) matches.set(result.url, result);
  }
  return [...matches.values()];
}

const searchWords = async (index: Pagefind, words: readonly string[], filters: Filters): Promise<Result[]> =>
  (await results(index, words.join(' '), filters)).filter((result) => resembles(result, words));

async function results(index: Pagefind, words: string | null, filters: Filters): Promise<Result[]> {
  const { results } = await index.search(words, { filters });
  return Promise.all(results.slice(0, SHOWN_MAX).map((result) => result.data()));
}

/**
 * Whether a result contains the first three letters of any search word. For an unknown word, Pagefind matches
 * ever shorter prefixes, down to one letter.
 */
function resembles({ content, meta }: Result, words: readonly string[]): boolean {
  const text = `${meta.title} ${content}`.toLowerCase();
  const beginnings =
    words
      .join(' ')
      .toLowerCase()
      .match(/(?<![\p{L}\p{N}])[\p{L}\p{N}]{1,3}/gu) ?? [];
  return beginnings.some((beginning) => text.includes(beginning));
}

/** Opens the index. A book that's opened from a file can't start workers, so its search page runs Pagefind itself. */
const openIndex = async (): Promise<Pagefind> =>
  (await importUnhashed<PagefindModule>(address)).createInstance({ noWorker: location.protocol === 'file:' });
