/**
 * StackBlitz's key for the site, from the build's PUBLIC_WEBCONTAINER_KEY. It isn't secret. If the variable is unset,
 * the client sends no key. If it's empty, the book offers no WebContainer (docs/runtimes.md).
 */
export const webContainerKey: string | undefined = import.meta.env.PUBLIC_WEBCONTAINER_KEY;

export const offersWebContainer = webContainerKey !== '';
