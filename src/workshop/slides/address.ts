/** The book's URLs that the slides show and link to. */

import { addIndexHtml } from '../../browser/base/dom/page-address.ts';
import { runtimeFolder } from '../../browser/state/run/runtime-folder.ts';
import { PAGE_PATH } from '../protocol/room.ts';
import type { SlideProps } from './slide-props.ts';

export const bookFolder: URL = new URL('../../', runtimeFolder);

const LOCAL_HOSTNAME = /^(?:|(?:.*\.)?localhost|127(?:\.\d+){3}|\[::1\]|0\.0\.0\.0)$/;

/**
 * Returns the class server's URL, or else this copy's. If this copy only works on this computer, returns the
 * published book's URL, which may be undefined.
 */
export const audienceUrlOf = (
  { room, catalog }: Pick<SlideProps, 'room' | 'catalog'>,
  folder = bookFolder,
): string | undefined =>
  room?.address ||
  (folder.protocol === 'file:' || LOCAL_HOSTNAME.test(folder.hostname) ? catalog.publicAddress : folder.href);

/** Shortens a URL for typing, by removing `http(s)://` and the trailing slash. */
export const formatShortUrl = (address: string): string => address.replace(/^https?:\/\/|\/$/g, '');

/** Returns the URL of a page in this copy of the book. */
export const pageUrlOf = (path: string): string => addIndexHtml(new URL(path, bookFolder)).href;

/**
 * Returns the path of the book's page that a link leads to, or undefined for any other link. For example,
 * `/2-gate`, `../2-gate/` and that page's URL in this copy all give `2-gate/`.
 */
export function parsePagePath(href: string, folder = bookFolder): string | undefined {
  const path = (href.startsWith(folder.href) ? href.slice(folder.href.length) : href)
    .replace(/^(?:\/|(?:\.\.?\/)+)|index\.html(?=#|$)/g, '')
    .replace(/^[^#]*[^#/](?=#|$)/, '$&/');
  return href && PAGE_PATH.test(path) ? path : undefined;
}
