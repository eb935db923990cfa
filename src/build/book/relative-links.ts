/** Rewrites the root-absolute addresses in built pages and style sheets to relative ones, so that one build works at any path. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';

const addresses = /(\s(?:href|src|action|data-[a-z-]*(?:url|src|href))=")(\/(?!\/)[^"]*)"/g;

/**
 * Makes a page's links relative. `page` is a path such as `1-client/index.html`, and `base` starts and ends
 * with a slash.
 */
export function withRelativeLinks(html: string, page: string, base: string): string {
  const folder = posix.dirname(page);
  return html.replace(addresses, (whole, attribute: string, address: string) => {
    if (!address.startsWith(base)) return whole;
    const [, path = '', rest = ''] = /^([^?#]*)(.*)$/.exec(address.slice(base.length)) ?? [];
    const relative = posix.relative(folder, path || '.') || '.';
    const slash = path === '' || path.endsWith('/') ? '/' : '';
    return `${attribute}${relative}${slash}${rest}"`;
  });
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
