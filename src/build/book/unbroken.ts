/**
 * Prevents line breaks after the hyphen in names such as `node-1` and `--labels`, and before the unit in `70
 * ms`.
 */

const tokens = /<!--[\s\S]*?-->|<(\/?)([a-zA-Z][\w-]*)(?:"[^"]*"|'[^']*'|[^>"'])*>|[^<]+/g;
/** Elements to leave alone. Scripts redraw close-ups, and the program output in a `<section>`. */
const skippedElements = /^(?:one-pod-close-up|pre|section|svg|script|style|template|textarea)$/;
/** Matches hyphenated words in code, up to 24 characters. Longer words have to wrap on a phone. */
const inCode = /(?<!\S)(?=\S{2,24}(?!\S))\S*-\S*/g;
const inText = /\b[a-z]+-\d+\b/g;
const beforeUnit = /(?<=\d) (?=(?:ms|[kMG]i?B)\b)/g;

/** Wraps each hyphenated name in a span that keeps it on one line, and puts a no-break space before units. */
export function withUnbrokenNames(html: string): string {
  let skippedDepth = 0;
  let codeDepth = 0;
  return html.replace(tokens, (token, end?: string, name?: string) => {
    if (name !== undefined) {
      if (skippedElements.test(name)) skippedDepth += end ? -1 : 1;
      else if (name === 'code') codeDepth += end ? -1 : 1;
      return token;
    }
    if (skippedDepth > 0 || token.startsWith('<')) return token;
    const text = codeDepth > 0 ? token : token.replace(beforeUnit, '\u00a0');
    return text.replace(codeDepth > 0 ? inCode : inText, '<span class="unbroken">$&</span>');
  });
}
