/**
 * Marks code and Kubernetes' names in a built page with `translate="no"`. Otherwise, a translator turns a Pod into a pea
 * pod. src/browser/base/dom/translation.ts marks the code that scripts add later.
 */
import { untranslatedNames } from '../../browser/base/words/untranslated-names.ts';

const tokens =
  /<!--[\s\S]*?-->|<(script|style|title|textarea)\b[\s\S]*?<\/\1>|<(\/?)([a-zA-Z][\w-]*)(?:"[^"]*"|'[^']*'|[^>"'])*>|[^<]+/g;
/** Elements that get `translate="no"` as a whole. Close-up captions use `<bdi>` for names. */
const code = /^(?:pre|code|kbd|samp|bdi)$/;
/** Elements whose text isn't searched for names. Custom elements are skipped because scripts redraw them. */
const skippedElements = /^(?:pre|code|kbd|samp|bdi|svg|select|one-pod-.*)$/;
const voidElements = /^(?:area|br|col|hr|img|input|link|meta|source|wbr)$/;
/**
 * Matches the start tags that Markdown generates. Other elements may be CSS grids, where an extra `<span>`
 * would add a cell.
 */
const prose = /^<(?:(?:p|li|td|dd|em|strong)>|h[1-3]\b)/;

export function withUntranslatedNames(html: string): string {
  /** The start tags around the current token. */
  const open: string[] = [];
  let skippedDepth = 0;
  let isInMain = false;
  return html.replace(tokens, (token, _raw?: string, end?: string, name?: string) => {
    if (name === undefined) {
      if (!isInMain || skippedDepth > 0 || token.startsWith('<')) return token;
      const isProse = prose.test(open.at(-1) ?? '');
      // Also mark a name that's the entire text of an inline element, such as a glossary link.
      const isWhole = prose.test(open.at(-2) ?? '') && token.match(untranslatedNames)?.[0] === token;
      return isProse || isWhole ? token.replace(untranslatedNames, '<span translate="no">$&</span>') : token;
    }
    if (voidElements.test(name) || token.endsWith('/>')) return token;
    if (name === 'main') isInMain = !end;
    if (skippedElements.test(name)) skippedDepth += end ? -1 : 1;
    if (end) open.pop();
    else open.push(token);
    return !end && code.test(name) && !/\stranslate=/.test(token)
      ? token.replace(/>$/, ' translate="no">')
      : token;
  });
}
