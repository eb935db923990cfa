/**
 * Adds preload links, so that a browser requests a page's fonts, styles and scripts in parallel. Chromium's
 * preload scanner is off in a page with a Content-Security-Policy `<meta>`, so it would fetch them one by
 * one.
 */
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { parseSync } from 'rolldown/utils';
import { isStyleLink } from './page-styles.ts';
import type { ParsedHtml } from './parsed-html.ts';
import { isBundledScript } from './script-order.ts';

export class Preloads {
  readonly #folder: string;
  readonly #base: string;
  readonly #imports = new Map<string, readonly string[]>();

  /** `folder` has the built book, and `base` is its path on the site. */
  constructor(folder: string, base: string) {
    this.#folder = folder;
    this.#base = base;
  }

  addTo(page: ParsedHtml): void {
    // Preloads go right after the fonts' link, because the script that follows it is the first to block the parser.
    let previous = page.tags.find(({ attributes }) => 'data-fonts' in attributes);
    if (!previous) return;
    const scripts = new Set(
      page.tags.filter(isBundledScript).map(({ attributes }) => attributes['src'] ?? ''),
    );
    for (const script of scripts) for (const imported of this.#importsOf(script)) scripts.add(imported);
    const links = [
      ...page.tags
        .filter(isStyleLink)
        .map(({ attributes: { href = '' } }) => ({ rel: 'preload', as: 'style', href })),
      // Use a low priority, so that scripts don't delay the text on a slow connection.
      ...[...scripts].map((href) => ({ rel: 'modulepreload', fetchpriority: 'low', href })),
    ];
    for (const attributes of links) previous = page.insertAfter(previous, 'link', attributes);
  }

  /** Returns the URLs of a script's static imports. */
  #importsOf(address: string): readonly string[] {
    const cached = this.#imports.get(address);
    if (cached) return cached;
    const code = readFileSync(join(this.#folder, address.slice(this.#base.length)), 'utf8');
    const imports = parseSync(address, code).module.staticImports.map(({ moduleRequest }) =>
      posix.join(posix.dirname(address), moduleRequest.value),
    );
    this.#imports.set(address, imports);
    return imports;
  }
}
