/**
 * Asks for a release check when an old page loads a data file or Monaco. Those files have the same path in every
 * release, so after a deploy they still load, but may not fit the page's scripts.
 */
const UNHASHED_FILE = /\.json$|monaco\.js$/;
/** The runtime's folder has a hash in its name, so its JSON files always fit the page. */
const RUNTIME_FILE = /\/runtime\/\w+\/[^/]+$/;
const OLD_AFTER_MS = 60_000;

new PerformanceObserver((list) => {
  // The service worker gives each page the files of its own release.
  if (navigator.serviceWorker?.controller) return;
  const [page] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  const isFromCache = page?.transferSize === 0;
  for (const { name, startTime } of list.getEntries())
    if ((isFromCache || startTime > OLD_AFTER_MS) && UNHASHED_FILE.test(name) && !RUNTIME_FILE.test(name))
      dispatchEvent(new Event('check-release'));
}).observe({ type: 'resource', buffered: true });
