/**
 * Lets a browser ask for a page's fonts, styles and first scripts all at once. Chromium doesn't read ahead in a page whose
 * policy is in a `<meta>`, so it would wait for each of them before it found the next.
 */
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { parse } from 'acorn';
import { STYLE_LINK } from './page-styles.ts';

/** The script after this link is the first place where the browser waits. */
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
      // On a slow connection, the scripts mustn't hold up the text.
      ...[...scripts].map((address) => `<link rel="modulepreload" fetchpriority="low" href="${address}">`),
    ];
    return html.replace(FONTS_LINK, (fonts) => fonts + links.join(''));
  }

  /** Leaves out what the script imports on demand. */
  #importsOf(address: string): readonly string[] {
    const known = this.#imports.get(address);
    if (known) return known;
    const code = readFileSync(join(this.#folder, address.slice(this.#base.length)), 'utf8');
    const imports = parse(code, { ecmaVersion: 'latest', sourceType: 'module' })
      .body.filter((statement) => statement.type === 'ImportDeclaration')
      .map(({ source }) => posix.join(posix.dirname(address), String(source.value)));
    this.#imports.set(address, imports);
    return imports;
  }
}
