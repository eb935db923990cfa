/** How a page knows who serves it. That decides whether it may start a WebContainer unasked. */

/** On the `<html>` of each page in the workshop pack, which `one-pod book` serves too. */
export const PACK_ATTRIBUTE = 'data-pack';

/** The name of a cookie and of a header, which `npm start` sends with each page. */
export const START_MARK = 'one-pod-start';

/** A page sees the cookie without a request. But all ports share it, so the header has to confirm it. */
export const startHeaders: Readonly<Record<string, string>> = {
  'set-cookie': `${START_MARK}=1; Path=/; SameSite=Strict`,
  [START_MARK]: '1',
};
