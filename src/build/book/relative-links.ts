/** Rewrites the root-absolute addresses in built pages and style sheets to relative ones, so that one build works at any path. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';

const addresses = /(\s(?:href|src|action|data-[a-z-]*(?:url|src|href))=")(\/(?!\/)[^"]*)"/g;

/** `page` is the page's path from the root, such as `1-client/index.html`; `base` begins and ends with a slash. */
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

/** The same for `url(…)` of a style sheet; `sheet` is its path from the root. */
export function withRelativeUrls(css: string, sheet: string, base: string): string {
  const folder = posix.dirname(sheet);
  return css.replace(/url\((\/(?!\/)[^)'"]*)\)/g, (whole, address: string) =>
    address.startsWith(base) ? `url(${posix.relative(folder, address.slice(base.length))})` : whole,
  );
}

/** The same for all style sheets in this folder. */
export function makeStylesRelative(folder: string, base: string): void {
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    if (!name.endsWith('.css')) continue;
    const path = join(folder, name);
    writeFileSync(path, withRelativeUrls(readFileSync(path, 'utf8'), name.replaceAll('\\', '/'), base));
  }
}

/** The path of the book's first page, with a slash at either end. */
export const baseOf = (configured: string): string =>
  configured.endsWith('/') ? configured : `${configured}/`;
