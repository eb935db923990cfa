/** Marks where code in a page's HTML may wrap, and where it may not. Its text stays the same, so it can still be copied. */
import { findBreakOffsets, hyphenated } from '../../browser/base/code/line-breaks.ts';
import { isInside, type ParsedHtml } from './parsed-html.ts';

const tags = /<(?:"[^"]*"|[^>"])*>/g;
const entities = /&#?\w+;/g;
/** Matches a tag, an HTML entity, or a run of text. */
const pieces = new RegExp(`${tags.source}|${entities.source}|[^<&]+|[^]`, 'g');
/** Matches the text between tags, unless it's already in an `.unbroken` span. */
const texts = /(?<=^|(?<!class="unbroken")>)[^<>]+(?=<|$)/g;
const codeElements = /(<pre\b[^>]*>)?(<code\b[^>]*>)([\s\S]*?)(?=<\/code>)/g;

/** The only two HTML entities that affect where code wraps. */
const brackets: Readonly<Record<string, string>> = { '&lt;': '<', '&gt;': '>' };
const characterOf = (entity: string): string => brackets[entity] ?? '&';

/** Adds a `<wbr>` wherever a long expression or path may wrap. */
export function withBreaks(code: string): string {
  const breaks = findBreakOffsets(code.replace(tags, '').replace(entities, characterOf));
  if (breaks.length === 0) return code;
  let end = 0;
  let done = 0;
  return code.replace(pieces, (piece) => {
    if (piece.startsWith('<')) return piece;
    const start = end;
    end += piece.startsWith('&') ? 1 : piece.length;
    const cuts = [0];
    for (let at = breaks[done]; at !== undefined && at < end; at = breaks[++done]) cuts.push(at - start);
    return cuts.map((cut, index) => piece.slice(cut, cuts[index + 1])).join('<wbr>');
  });
}

const withWholeFlags = (code: string): string =>
  code.replace(texts, (text) => text.replace(hyphenated, '<span class="unbroken">$&</span>'));

/** Adds wrap points to the contents of a `<pre>`, and keeps each flag and node name on one line. */
export const withBlockBreaks = (code: string): string => withBreaks(withWholeFlags(code));

/** Custom elements are skipped because scripts redraw them, except for `<one-pod-cell>`, whose prose stays. */
const skippedElements = /^(?:pre|one-pod-(?!cell).*)$/;

/** Keeps each flag in a page's inline code on one line. */
export function keepInlineFlagsWhole(page: ParsedHtml): void {
  for (const text of page.texts) {
    if (!text.html.includes('-') || text.parent?.attributes['class'] === 'unbroken') continue;
    if (isInside(text, /^code$/) && !isInside(text, skippedElements)) text.html = withWholeFlags(text.html);
  }
}

/** Adds wrap points to every `<code>` element in the HTML, except for blocks that already have them. */
export const withBreaksInCode = (html: string): string =>
  html.replace(codeElements, (whole, pre: string | undefined, start: string, code: string) => {
    if (pre === undefined) return start + withBreaks(code);
    return /<wbr>|class="unbroken"/.test(code) ? whole : pre + start + withBlockBreaks(code);
  });
