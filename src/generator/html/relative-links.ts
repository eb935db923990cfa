/** Rewrites the root-absolute addresses in built pages and style sheets to relative ones, so that one build works at any path. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { type ParsedHtml, setAttribute } from './parsed-html.ts';

const ADDRESS_ATTRIBUTE = /^(?:href|src|action|data-[a-z-]*(?:url|src|href))$/;

/**
 * Makes a page's links relative. `file` is a path such as `1-client/index.html`, and `base` starts and ends
 * with a slash.
 */
export function makeLinksRelative(page: ParsedHtml, file: string, base: string): void {
  const folder = posix.dirname(`/${file}`);
  for (const tag of page.tags) {
    for (const name in tag.attributes) {
      const address = tag.attributes[name] ?? '';
      if (!address.startsWith(base) || address.startsWith('//') || !ADDRESS_ATTRIBUTE.test(name)) continue;
      const [, path = '', rest = ''] = /^([^?#]*)(.*)$/.exec(address.slice(base.length - 1)) ?? [];
      setAttribute(
        tag,
        name,
        `${posix.relative(folder, path) || '.'}${path.endsWith('/') ? '/' : ''}${rest}`,
      );
    }
  }
}

/** Makes each `url(…)` in a style sheet relative. `sheet` is its path from the site's root. */
export function withRelativeUrls(css: string, sheet: string, base: string): string {
  const folder = posix.dirname(sheet);
  return css.replace(/url\((\/(?!\/)[^)'"]*)\)/g, (whole, address: string) =>
    address.startsWith(base) ? `url(${posix.relative(folder, address.slice(base.length))})` : whole,
  );
}

/** Rewrites all style sheets in a folder with `withRelativeUrls`. */
export function makeStylesRelative(folder: string, base: string): void {
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    if (!name.endsWith('.css')) continue;
    const path = join(folder, name);
    writeFileSync(path, withRelativeUrls(readFileSync(path, 'utf8'), name.replaceAll('\\', '/'), base));
  }
}

/** Returns Astro's `base` setting with a trailing slash. */
export const baseOf = (configured: string): string =>
  configured.endsWith('/') ? configured : `${configured}/`;
