/** Determines the book's URL that the slides show to participants. */
import { runtimeFolder } from '../../browser/state/run/runtime-folder.ts';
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
