/**
 * Marks code and Kubernetes' names in a built page with `translate="no"`. Otherwise, a translator turns a Pod into a pea
 * pod. src/browser/base/dom/translation.ts marks the code that scripts add later.
 */
import { untranslatedNames } from '../../browser/base/words/untranslated-names.ts';

const tokens =
  /<!--[\s\S]*?-->|<(script|style|title|textarea)\b[\s\S]*?<\/\1>|<(\/?)([a-zA-Z][\w-]*)(?:"[^"]*"|'[^']*'|[^>"'])*>|[^<]+/g;
/** A `bdi` is a name in a close-up's caption. */
const code = /^(?:pre|code|kbd|samp|bdi)$/;
/** No names are marked in these. Scripts draw the custom elements again. */
const closed = /^(?:pre|code|kbd|samp|bdi|svg|select|one-pod-.*)$/;
const empty = /^(?:area|br|col|hr|img|input|link|meta|source|wbr)$/;
/** Elements that Markdown makes. Others may be a grid, where one more element would be one more cell. */
const prose = /^<(?:(?:p|li|td|dd|em|strong)>|h[1-3]\b)/;

export function withUntranslatedNames(html: string): string {
  /** The start tags around the current token. */
  const open: string[] = [];
  let within = 0;
  let isInMain = false;
  return html.replace(tokens, (token, _raw?: string, end?: string, name?: string) => {
    if (name === undefined) {
      if (!isInMain || within > 0 || token.startsWith('<')) return token;
      const isProse = prose.test(open.at(-1) ?? '');
      // A name can also be all of a link to the glossary, or of an element that keeps it on one line.
      const isWhole = prose.test(open.at(-2) ?? '') && token.match(untranslatedNames)?.[0] === token;
      return isProse || isWhole ? token.replace(untranslatedNames, '<span translate="no">$&</span>') : token;
    }
    if (empty.test(name) || token.endsWith('/>')) return token;
    if (name === 'main') isInMain = !end;
    if (closed.test(name)) within += end ? -1 : 1;
    if (end) open.pop();
    else open.push(token);
    return !end && code.test(name) && !/\stranslate=/.test(token)
      ? token.replace(/>$/, ' translate="no">')
      : token;
  });
}
