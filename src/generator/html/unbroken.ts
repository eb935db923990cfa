/**
 * Prevents line breaks after the hyphen in names such as `node-1` and `--labels`, and before the unit in `70
 * ms`.
 */
import { editHtml, isInside } from './parsed-html.ts';

/** Elements to leave alone. Scripts redraw close-ups, and the program output in a `<section>`. */
const skippedElements = /^(?:one-pod-close-up|pre|section|svg|script|style|template|textarea)$/;
/** Matches hyphenated words in code, up to 24 characters. Longer words have to wrap on a phone. */
const inCode = /(?<!\S)(?=\S{2,24}(?!\S))\S*-\S*/g;
const inText = /\b[a-z]+-\d+\b/g;
const beforeUnit = /(?<=\d) (?=(?:ms|[kMG]i?B)\b)/g;

/** Wraps each hyphenated name in a span that keeps it on one line, and puts a no-break space before units. */
export function withUnbrokenNames(html: string): string {
  return editHtml(html, ({ texts }) => {
    for (const text of texts) {
      if (isInside(text, skippedElements)) continue;
      const isCode = isInside(text, /^code$/);
      const spaced = isCode ? text.html : text.html.replace(beforeUnit, '\u00a0');
      text.html = spaced.replace(isCode ? inCode : inText, '<span class="unbroken">$&</span>');
    }
  });
}
