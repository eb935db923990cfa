/** Applies every change that a page needs after Astro has rendered it. The page is parsed and printed once. */

import { normalizeText } from '../content/read-text.ts';
import { keepInlineFlagsWhole } from './code-breaks.ts';
import { pagePolicy } from './content-security-policy.ts';
import type { PageStyles } from './page-styles.ts';
import { ParsedHtml } from './parsed-html.ts';
import type { Preloads } from './preloads.ts';
import { makeLinksRelative } from './relative-links.ts';
import { orderScripts } from './script-order.ts';
import { markUntranslatedNames } from './untranslated.ts';

export interface BuiltRuntime {
  readonly hash: string;
  /** The inline script of the sandbox's frame. */
  readonly frame: string;
}

interface SiteFiles {
  /** The book's path on the site, which starts and ends with a slash. */
  readonly base: string;
  readonly styles: PageStyles;
  readonly preloads: Preloads;
  readonly runtime: BuiltRuntime;
}

/** `file` is the page's path in the built book, such as `1-client/index.html`. */
export function postProcessHtml(
  rendered: string,
  file: string,
  { base, styles, preloads, runtime }: SiteFiles,
): string {
  // Normalize line endings, as a browser does before it checks a script's hash.
  const page = new ParsedHtml(normalizeText(rendered));
  styles.mergeStyleLinks(page);
  orderScripts(page);
  preloads.addTo(page);
  keepInlineFlagsWhole(page);
  markUntranslatedNames(page);
  // 404.html keeps its absolute links, because a server shows it at any depth.
  if (file !== '404.html') makeLinksRelative(page, file, base);

  const charset = page.tags.find(({ name, attributes }) => name === 'meta' && 'charset' in attributes);
  if (!charset) throw new Error(`${file} needs <meta charset="utf-8"> at the start of its <head>.`);
  const policy = page.insertAfter(charset, 'meta', {
    'http-equiv': 'Content-Security-Policy',
    content: pagePolicy(page, runtime.frame, {
      // The search needs WebAssembly. It normally runs in a worker with its own policy, but under `file:` it
      // runs in the search page, which has no cells.
      allowsWebAssembly: file.startsWith('search'),
      allowsOwnFrames: file === 'projector/index.html' || file === 'class/index.html',
    }),
  });
  // runtime-folder.ts reads this tag.
  page.insertAfter(policy, 'meta', { name: 'runtime', content: runtime.hash });
  return page.toString();
}
