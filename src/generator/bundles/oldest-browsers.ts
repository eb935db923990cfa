/**
 * The oldest browsers that run the book's programs. The build targets them, scripts/lint/browser-support.ts checks its
 * output against them, and components/frame/OldBrowser.astro recognizes older ones.
 */

/** The minimum versions, keyed by the browser names in MDN's compatibility data. */
export const oldestBrowsers = { chrome: '117', firefox: '125', safari: '16.4', safari_ios: '16.4' } as const;

const { chrome, firefox, safari } = oldestBrowsers;

export const oldestBrowsersText = `Chrome or Edge ${chrome}, Firefox ${firefox}, or Safari ${safari}`;

/** The minimum versions as bundler targets, such as `chrome117`. */
export const buildTargets: string[] = Object.entries(oldestBrowsers).map(
  ([name, version]) => name.replace('safari_ios', 'ios') + version,
);
