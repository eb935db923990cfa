/**
 * Markers that tell a page how it's being served, which decides whether it may start a WebContainer
 * automatically.
 */

/** The attribute on `<html>` of each page in the workshop pack, which `one-pod book` serves too. */
export const PACK_ATTRIBUTE = 'data-pack';

/** The name of a cookie and of a header, which `npm start` sends with each page. */
export const START_MARK = 'one-pod-start';

/**
 * The headers that `npm start` sends. A page can check the cookie without a request, but all ports share
 * cookies, so the header confirms it.
 */
export const startHeaders: Readonly<Record<string, string>> = {
  'set-cookie': `${START_MARK}=1; Path=/; SameSite=Strict`,
  [START_MARK]: '1',
};
