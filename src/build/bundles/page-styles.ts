/**
 * Gives each page one style sheet, besides the fonts that all pages share. Astro links a sheet for almost every component,
 * and a browser shows nothing until it has them all.
 */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';

/**
 * Matches a style sheet link that Astro generated. The fonts' link has an extra attribute, so it doesn't
 * match.
 */
export const STYLE_LINK = /<link rel="stylesheet" href="([^"]*\/_astro\/[^"]+)">/g;
const ADJACENT_LINKS = new RegExp(`(?:${STYLE_LINK.source}\\s*)+`, 'g');

export class PageStyles {
  readonly #folder: string;
  readonly #base: string;
  readonly #onWritten: (path: string) => void;
  /** The joined sheet's path, by the links that it replaces. Pages of one kind have the same links. */
  readonly #joined = new Map<string, string>();
  readonly #parts = new Set<string>();

  /** `folder` has the built book, and `base` is its path on the site. */
  constructor(folder: string, base: string, onWritten: (path: string) => void) {
    this.#folder = folder;
    this.#base = base;
    this.#onWritten = onWritten;
  }

  /** Replaces the page's links with one, and writes that sheet. The rules keep their order. */
  mergeStyleLinks(html: string): string {
    return html.replace(ADJACENT_LINKS, (links) => {
      const path = this.#joined.get(links) ?? this.#write(links);
      this.#joined.set(links, path);
      return `<link rel="stylesheet" href="${this.#base}${path}">`;
    });
  }

  /** Deletes the sheets that were joined. Call it after the last page. */
  deleteParts(): void {
    for (const file of this.#parts) rmSync(file);
  }

  #write(links: string): string {
    const files = [...links.matchAll(STYLE_LINK)].map(([, address = '']) =>
      join(this.#folder, address.slice(this.#base.length)),
    );
    for (const file of files) this.#parts.add(file);
    const css = files.map((file) => readFileSync(file, 'utf8')).join('');
    const path = `_astro/styles.${createHash('sha256').update(css).digest('hex').slice(0, 8)}.css`;
    // Don't rewrite an existing sheet with the same content, because `npm start` may already be serving it.
    if (!existsSync(join(this.#folder, path))) writeFileSync(join(this.#folder, path), css);
    this.#onWritten(path);
    return path;
  }
}

/**
 * Keeps scripts from loading style sheets. Astro already gives a page the styles of every script that it may import,
 * but Vite wouldn't recognize them in the joined sheet.
 */
export const noLazyStyles: Plugin = {
  name: 'one-pod:no-lazy-styles',
  // Run after Astro has read `importedCss`, and before Vite writes it into the scripts.
  enforce: 'post',
  applyToEnvironment: ({ name }) => name === 'client',
  generateBundle(_options, files) {
    for (const file of Object.values(files))
      if (file.type === 'chunk') file.viteMetadata?.importedCss.clear();
  },
};
