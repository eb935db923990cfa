/**
 * Splits a built page's HTML into entries for the search index: one for `<main>`, and one for each
 * `<section>`, `<article>` or `<details>` that has an ID and a heading.
 */
import { CODE_BEGINS, CODE_ENDS } from '../../browser/widgets/search/excerpt.ts';

export interface SearchEntry {
  /** The URL fragment, such as `#try-it`. Empty for the page itself. */
  readonly anchor: string;
  readonly title: string;
  /** The title of the page that contains the entry. Empty for the page itself. */
  readonly page: string;
  readonly html: string;
  /** Extra search phrases that should find this entry, such as a step's name. */
  readonly searches: readonly string[];
}

const sectionStart = /<(?:section|article|details)\b[^>]*?\sid="([^"]+)"[^>]*>/g;
const heading = /<(h[1-4])\b[^>]*>([\s\S]*?)<\/\1>/;

/** Matches close-ups, which aren't indexed because their labels make no sense without the picture. */
const closeUps = /<one-pod-close-up\b[\s\S]*?<\/one-pod-close-up>/g;

/** Matches blocks that aren't prose: code, and captions, which only name a file or an event. */
const nonProseBlocks = /<(pre|figcaption)\b[\s\S]*?<\/\1>/g;

/**
 * Matches the end of a block whose text ends in a symbol, such as a command's closing quote. Pagefind only ends a
 * block with a period after a letter or a digit, so this one would run into the next.
 */
const openEnd =
  /(?<=[^\p{L}\p{N}\s>.!?:])(?<![.!?][)”’"])(?=(?:<\/(?:code|a|b|em|strong|span)>)*\s*<\/(?:p|li|td|th|dd|dt|summary|h\d)>)/gu;

/** Returns a page's entries in document order, or none if it has no `<main>` with a heading. */
export function extractSearchEntries(html: string): SearchEntry[] {
  const [, attributes = '', content = ''] = /<main\b([^>]*)>([\s\S]*)<\/main>/.exec(html) ?? [];
  const main = separateElements(content);
  const pageHeading = titleOf(main);
  if (!pageHeading) return [];
  // A step's heading is its question; people also look for its number and name.
  const name = attributeOf(attributes, 'data-title');
  const starts = [...main.matchAll(sectionStart)];
  const until = (at: number) => starts[at]?.index ?? main.length;
  const sections = starts.map(({ index, 0: tag, 1: id = '' }, at) => {
    const text = main.slice(index, until(at + 1));
    const title = / data-(?:unlisted|pagefind-ignore)/.test(tag) ? '' : titleOf(text);
    return {
      anchor: `#${id}`,
      title,
      page: name || pageHeading,
      html: toIndexableHtml(text),
      searches: searchesIn(tag),
    };
  });
  const pageEntry = {
    anchor: '',
    title: name ? `${name}: ${pageHeading}` : pageHeading,
    page: '',
    html: toIndexableHtml(main.slice(0, until(0))),
    searches: [
      ...(name ? [name.replace(/^Step \d+, /, ''), name.replace(/,.*/, '')] : []),
      ...searchesIn(attributes),
    ],
  };
  return [pageEntry, ...sections].filter(({ title }) => title !== '');
}

/**
 * Adds a space before each element that directly follows a word or another element. On the page, CSS keeps
 * those apart. Code stays as it is, because its highlighting can split a word.
 */
const separateElements = (html: string): string =>
  html.replace(/(?<=(\w|<\/[\w-]+>)?)(?:<(pre|code)\b[\s\S]*?<\/\2>|<(?!wbr)[a-z])/g, (start, before) =>
    before ? ` ${start}` : start,
  );

/**
 * Removes the heading and close-ups, and puts markers around code, so that search excerpts can tell it from
 * prose.
 */
const toIndexableHtml = (html: string): string =>
  html
    .replace(closeUps, '')
    .replace(heading, '')
    .replace(openEnd, '.')
    .replace(nonProseBlocks, (block) => `<p>${CODE_BEGINS}</p>${block}<p>${CODE_ENDS}</p>`);

const attributeOf = (attributes: string, name: string): string =>
  new RegExp(`\\s${name}="([^"]*)"`).exec(attributes)?.[1] ?? '';

const searchesIn = (attributes: string): string[] =>
  attributeOf(attributes, 'data-searches').split('. ').filter(Boolean);

function titleOf(html: string): string {
  const text = heading.exec(html)?.[2] ?? '';
  return text
    .replace(/<[^>]+>/g, '')
    .replace(/\s+/g, ' ')
    .trim();
}
