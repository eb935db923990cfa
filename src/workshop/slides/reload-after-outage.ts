const CHECK_INTERVAL_MS = 2_000;

/**
 * Loads `url` in a popup or a frame whenever that shows the browser's error page, and the server responds again.
 * An error page runs none of our code, so another page has to do this.
 */
export function reloadAfterOutage(target: Window, url: string): void {
  const timer = setInterval(async () => {
    if (target.closed) return clearInterval(timer);
    try {
      void target.document;
    } catch {
      // An error page has another origin, so reading its document throws.
      const response = await fetch(url, { method: 'HEAD' }).catch(() => undefined);
      if (response?.ok) target.location.replace(url);
    }
  }, CHECK_INTERVAL_MS);
}
