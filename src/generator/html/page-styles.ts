/**
 * Gives each page one style sheet, besides the fonts that all pages share. Astro links a sheet for almost every component,
 * and a browser shows nothing until it has them all.
 */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { type ParsedHtml, setAttribute, type Tag } from './parsed-html.ts';

/** Whether a tag links to a style sheet that Astro generated, other than the fonts'. */
export const isStyleLink = ({ name, attributes }: Tag): boolean =>
  name === 'link' &&
  attributes['rel'] === 'stylesheet' &&
  attributes['href']?.includes('/_astro/') === true &&
  !('data-fonts' in attributes);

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
  mergeStyleLinks(page: ParsedHtml): void {
    for (const links of findAdjacentLinks(page)) {
      const addresses = links.map(({ attributes }) => attributes['href'] ?? '');
      const path = this.#joined.get(addresses.join()) ?? this.#write(addresses);
      this.#joined.set(addresses.join(), path);
      const [first, ...others] = links;
      setAttribute(first, 'href', this.#base + path);
      for (const link of others) page.remove(link);
    }
  }

  /** Deletes the sheets that were joined. Call it after the last page. */
  deleteParts(): void {
    for (const file of this.#parts) rmSync(file);
  }

  #write(addresses: readonly string[]): string {
    const files = addresses.map((address) => join(this.#folder, address.slice(this.#base.length)));
    for (const file of files) this.#parts.add(file);
    const css = files.map((file) => readFileSync(file, 'utf8')).join('');
    const path = `_astro/styles.${createHash('sha256').update(css).digest('hex').slice(0, 8)}.css`;
    // Don't rewrite an existing sheet with the same content, because `npm start` may already be serving it.
    if (!existsSync(join(this.#folder, path))) writeFileSync(join(this.#folder, path), css);
    this.#onWritten(path);
    return path;
  }
}

/** Groups the style links that have no other tag between them, such as a `<style>`. */
function findAdjacentLinks({ tags }: ParsedHtml): [Tag, ...Tag[]][] {
  const groups: [Tag, ...Tag[]][] = [];
  for (const [index, tag] of tags.entries()) {
    if (!isStyleLink(tag)) continue;
    const group = groups.at(-1);
    if (group && group.at(-1) === tags[index - 1]) group.push(tag);
    else groups.push([tag]);
  }
  return groups;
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
