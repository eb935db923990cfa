const CHECK_INTERVAL_MS = 2_000;

/** Loads `url` in a window or a frame whenever that has failed to load, and the server responds again. */
export function reloadAfterOutage(target: Window, url: string): void {
  const timer = setInterval(async () => {
    if (target.closed) return clearInterval(timer);
    if (!hasFailed(target)) return;
    const response = await fetch(url, { method: 'HEAD' }).catch(() => undefined);
    if (response?.ok) target.location.replace(url);
  }, CHECK_INTERVAL_MS);
}

function hasFailed({ location }: Window): boolean {
  try {
    // The service worker redirects here if it hasn't saved the page yet.
    return location.pathname.endsWith('/offline/');
  } catch {
    return true; // The browser's error page has another origin.
  }
}
