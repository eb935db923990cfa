/** The publisher's settings for WebContainers, which the build reads from its environment (docs/deploy.md). */

/** StackBlitz's key for the site. It isn't secret. If it's unset or empty, the client sends no key. */
export const webContainerKey: string | undefined = import.meta.env.PUBLIC_WEBCONTAINER_KEY;

/** Whether the publisher has turned WebContainers on, so that one may start without the reader choosing it. */
export const hasPublisherOptedIn: boolean =
  Boolean(webContainerKey) || import.meta.env.PUBLIC_WEBCONTAINERS === 'on';

/** Whether readers can choose a WebContainer. An empty key alone turns that off. */
export const offersWebContainer: boolean = hasPublisherOptedIn || webContainerKey === undefined;
