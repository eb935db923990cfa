/**
 * Adds preload links, so that a browser requests a page's fonts, styles and scripts in parallel. Chromium's
 * preload scanner is off in a page with a Content-Security-Policy `<meta>`, so it would fetch them one by
 * one.
 */
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { parse } from 'acorn';
import { STYLE_LINK } from './page-styles.ts';

/** Preloads go right after this link, because the script that follows it is the first to block the parser. */
const FONTS_LINK = /<link [^>]*data-fonts[^>]*>/;
const SCRIPT = /<script type="module" src="([^"]*\/_astro\/[^"]+)">/g;

export class Preloads {
  readonly #folder: string;
  readonly #base: string;
  readonly #imports = new Map<string, readonly string[]>();

  /** `folder` has the built book, and `base` is its path on the site. */
  constructor(folder: string, base: string) {
    this.#folder = folder;
    this.#base = base;
  }

  addTo(html: string): string {
    const addressesIn = (tag: RegExp): string[] => [...html.matchAll(tag)].map(([, address = '']) => address);
    const scripts = new Set(addressesIn(SCRIPT));
    for (const script of scripts) for (const imported of this.#importsOf(script)) scripts.add(imported);
    const links = [
      ...addressesIn(STYLE_LINK).map((address) => `<link rel="preload" as="style" href="${address}">`),
      // Use a low priority, so that scripts don't delay the text on a slow connection.
      ...[...scripts].map((address) => `<link rel="modulepreload" fetchpriority="low" href="${address}">`),
    ];
    return html.replace(FONTS_LINK, (fonts) => fonts + links.join(''));
  }

  /** Returns the URLs of a script's static imports. */
  #importsOf(address: string): readonly string[] {
    const cached = this.#imports.get(address);
    if (cached) return cached;
    const code = readFileSync(join(this.#folder, address.slice(this.#base.length)), 'utf8');
    const imports = parse(code, { ecmaVersion: 'latest', sourceType: 'module' })
      .body.filter((statement) => statement.type === 'ImportDeclaration')
      .map(({ source }) => posix.join(posix.dirname(address), String(source.value)));
    this.#imports.set(address, imports);
    return imports;
  }
}
