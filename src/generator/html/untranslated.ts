/**
 * Marks code and Kubernetes' names in a built page with `translate="no"`. Otherwise, a translator turns a Pod into a pea
 * pod. src/browser/base/dom/translation.ts marks the code that scripts add later.
 */
import { untranslatedNames } from '../../browser/base/words/untranslated-names.ts';
import { isInside, type ParsedHtml, setAttribute, type Tag } from './parsed-html.ts';

/** Elements that get `translate="no"` as a whole. Close-up captions use `<bdi>` for names. */
const code = /^(?:pre|code|kbd|samp|bdi)$/;
/** Elements whose text isn't searched for names. Custom elements are skipped because scripts redraw them. */
const skippedElements = /^(?:pre|code|kbd|samp|bdi|svg|select|textarea|one-pod-.*)$/;

/**
 * Whether this start tag is from Markdown or a `<Claim>`. Other elements may be CSS grids, where an extra
 * `<span>` would add a cell.
 */
const isProse = (tag?: Tag): boolean =>
  /^<(?:(?:p|li|td|dd|em|strong)>|h[1-3]\b|span class="claim">)/.test(tag?.html ?? '');

export function markUntranslatedNames(page: ParsedHtml): void {
  for (const tag of page.tags)
    if (code.test(tag.name) && !('translate' in tag.attributes)) setAttribute(tag, 'translate', 'no');
  for (const text of page.texts) {
    // Also mark a name that's the entire text of an inline element, such as a glossary link.
    const isWhole = isProse(text.parent?.parent) && text.html.match(untranslatedNames)?.[0] === text.html;
    if (!isProse(text.parent) && !isWhole) continue;
    if (isInside(text, /^main$/) && !isInside(text, skippedElements))
      text.html = text.html.replace(untranslatedNames, '<span translate="no">$&</span>');
  }
}
