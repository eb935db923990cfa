/**
 * StackBlitz's key for the site, from the build's PUBLIC_WEBCONTAINER_KEY. It isn't secret. If the variable is unset,
 * the client sends no key. If it's empty, the book offers no WebContainer (docs/runtimes.md).
 */
export const webContainerKey: string | undefined = import.meta.env.PUBLIC_WEBCONTAINER_KEY;

export const offersWebContainer = webContainerKey !== '';

/** The book says so until `npm run smoke:webcontainer` has written its result into docs/runtimes.md. */
export const untriedNote: string = import.meta.env.WEBCONTAINERS_UNTRIED
  ? 'We haven’t tried this on the real service yet.'
  : '';
