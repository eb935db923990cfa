/**
 * What of a built page can be found, and as what. Pure, over the page's HTML as the build writes it: `<main>` with its
 * heading, and in it sections, articles and whatever can be opened. Each that has an id is an entry of its own.
 */
import { CODE_BEGINS, CODE_ENDS } from '../../browser/widgets/search/excerpt.ts';

export interface Entry {
  /** After the page's address: an anchor, or nothing for the page itself. */
  readonly anchor: string;
  readonly title: string;
  /** The page that it's on; empty for the page itself. */
  readonly page: string;
  readonly html: string;
  /** Other words that should find it, such as a step's name, and what people type who need that step. */
  readonly searches: readonly string[];
}

const beginning = /<(?:section|article|details)\b[^>]*?\sid="([^"]+)"[^>]*>/g;
const heading = /<(h[1-4])\b[^>]*>([\s\S]*?)<\/\1>/;

/** A picture's labels make no sense without the picture. */
const closeUps = /<one-pod-close-up\b[\s\S]*?<\/one-pod-close-up>/g;

/** A figure's caption names a file or an event. */
const noSentences = /<(pre|figcaption)\b[\s\S]*?<\/\1>/g;

/** The entries of a page, in its order; none where the page has no `<main>` with a heading. */
export function entriesIn(html: string): Entry[] {
  const [, attributes = '', main = ''] = /<main\b([^>]*)>([\s\S]*)<\/main>/.exec(html) ?? [];
  const own = titleOf(main);
  if (!own) return [];
  // A step's heading is its question; people also look for its number and name.
  const name = attributeOf(attributes, 'data-title');
  const starts = [...main.matchAll(beginning)];
  const until = (at: number) => starts[at]?.index ?? main.length;
  const sections = starts.map(({ index, 0: tag, 1: id = '' }, at) => {
    const text = main.slice(index, until(at + 1));
    const title = /^<[^>]* data-unlisted/.test(text) ? '' : titleOf(text);
    return { anchor: `#${id}`, title, page: name || own, html: textIn(text), searches: searchesIn(tag) };
  });
  const whole = {
    anchor: '',
    title: name ? `${name}: ${own}` : own,
    page: '',
    html: textIn(main.slice(0, until(0))),
    searches: [
      ...(name ? [name.replace(/^Step \d+, /, ''), name.replace(/,.*/, '')] : []),
      ...searchesIn(attributes),
    ],
  };
  return [whole, ...sections].filter(({ title }) => title !== '');
}

/** An excerpt is a sentence, so it has to know what is code. */
const textIn = (html: string): string =>
  html
    .replace(closeUps, '')
    .replace(heading, '')
    .replace(noSentences, (block) => `<p>${CODE_BEGINS}</p>${block}<p>${CODE_ENDS}</p>`);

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
